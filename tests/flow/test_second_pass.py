"""A second pass is asked for where much of the flow under the masks is inconsistent."""

from dataclasses import replace

import numpy as np
import pytest

from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.flow.second_pass import needs_second_pass


@pytest.mark.parametrize(
    ("rows", "follows", "needed"), [(0, True, False), (1, True, True), (1, False, False), (2, False, True)]
)
def test_by_the_share_of_inconsistent_flow(rows: int, follows: bool, needed: bool) -> None:
    masks = np.zeros((3, 40, 20), bool)
    masks[:, 10:] = True
    error = np.zeros((2, 40, 20), np.float32)
    error[:, : 10 + rows] = 5  # what is outside the masks does not count
    assert needs_second_pass(replace(FlowPair.zero(3, 40, 20), forward_error=error), masks, follows) == needed
