"""A network corrects all masked pixels and no others, and looks at little else."""

import numpy as np
import pytest

from tests.scenes import texture
from vidinpaint.inpainters.correction import correction
from vidinpaint.inpainters.curation import CURATION
from vidinpaint.weights.tiled_network import TiledNetwork

Y, X = np.mgrid[:600, :700]
MASKS = {"wire": np.abs(Y - X) < 2, "dust": (Y % 190 < 4) & (X % 230 < 4), "disc": np.hypot(Y - 200, X - 300) < 120}


@pytest.mark.parametrize("name", MASKS)
def test_sparse_masks_are_looked_at_in_parts_and_solid_ones_whole(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    mask, picture, seen = MASKS[name], texture(*Y.shape), []

    def ones(_: TiledNetwork, given: np.ndarray) -> np.ndarray:
        seen.append(given[..., 0].size)
        return np.ones_like(given[..., :3])

    monkeypatch.setattr(TiledNetwork, "__call__", ones)
    assert np.array_equal(correction(CURATION, picture, picture, mask).any(2), mask)
    assert sum(seen) < mask.size / 4
    assert (len(seen) == 1) == (name == "disc")
