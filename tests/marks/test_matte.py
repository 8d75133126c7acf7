import numpy as np
import pytest

from tests.marks.scene import blended, box, mark, moving
from vidinpaint.marks.matte import find_matte
from vidinpaint.marks.statistics import statistics


def test_tiles_give_what_the_whole_picture_gives(monkeypatch: pytest.MonkeyPatch) -> None:
    seen, allowed = np.tile(statistics(blended(moving(), mark())), (1, 3, 1)), np.tile(box(), 3)
    whole = find_matte(seen, allowed)
    monkeypatch.setattr("vidinpaint.weights.tiled_network.TILE", 128)
    assert whole.alpha.max() > 0.4
    np.testing.assert_allclose(find_matte(seen, allowed).alpha, whole.alpha, atol=0.04)


@pytest.mark.parametrize("shape", [(1, 1), (2, 37), (9, 7)])
def test_pictures_of_any_size(shape: tuple[int, int]) -> None:
    frames = np.random.default_rng(0).random((3, *shape, 3), np.float32)
    for part in find_matte(statistics(frames), np.ones(shape, bool)):
        assert part.shape[:2] == shape
        assert np.isfinite(part).all()
