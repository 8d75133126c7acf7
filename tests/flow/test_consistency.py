"""The forward-backward error, of all pixels and of samples."""

import numpy as np

from vidinpaint.flow.consistency import INCONSISTENT, forward_backward_error


def test_samples_have_the_errors_of_their_pixels() -> None:
    ahead, behind = np.random.default_rng(0).normal(0, 2, (2, 2, 11, 13, 2)).astype(np.float32)
    whole = forward_backward_error(ahead, behind)
    assert 0 < (whole == INCONSISTENT).mean() < 0.5
    np.testing.assert_array_equal(forward_backward_error(ahead, behind, every=3), whole[:, ::3, ::3])
