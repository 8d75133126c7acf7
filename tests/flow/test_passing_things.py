"""What travels past beside the masks of an object is found, and not taken for what these hide."""

import numpy as np

from tests.scenes import texture
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.estimate import first_flow
from vidinpaint.flow.passing_things import passing_things
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.propagate import propagate_once

FRAMES, HEIGHT, WIDTH, SIZE, SPEED = 32, 96, 240, 24, 5
ROWS = slice(36, 36 + SIZE)
GROUND = np.clip(texture(HEIGHT, WIDTH), 0, 1).astype(np.float32)
OTHER = np.clip(1 - texture(SIZE, SIZE, 3), 0, 1).astype(np.float32)


def _columns(start: float) -> slice:
    return slice(max(0, int(start)), max(0, int(start) + SIZE))


def _scene(travels: bool) -> tuple[np.ndarray, np.ndarray, np.ndarray]:
    """Frames, masks of an object that goes to the right, and where another thing follows it, or sways in its place."""
    frames, masks, other = np.stack([GROUND] * FRAMES), *np.zeros((2, FRAMES, HEIGHT, WIDTH), bool)
    for t in range(FRAMES):
        masks[t, ROWS, _columns(60 + SPEED * t)] = True
        columns = _columns(SPEED * t if travels else 20 + 2 * np.sin(t))
        other[t, ROWS, columns] = True
        frames[t, ROWS, columns] = OTHER[:, : other[t, ROWS.start].sum()]
    return frames, masks, other & ~masks


def test_who_follows_a_removed_object_is_no_background() -> None:
    frames, masks, other = _scene(travels=True)
    flow = first_flow(Dis(), frames, masks).background
    assert flow.passing is not None
    assert flow.passing[other].mean() > 0.9
    assert (flow.passing & ~other).sum() < 3 * other.sum()
    pixels, unknown = frames.copy(), masks | flow.passing
    propagate_once(pixels, unknown, flow, 1.0)
    found = masks & ~unknown
    assert found.sum() > 0.9 * masks.sum()
    assert np.abs(pixels - GROUND)[found].mean() < 0.01


def test_what_sways_in_its_place_belongs_to_the_background() -> None:
    frames, masks, other = _scene(travels=False)
    flow = first_flow(Dis(), frames, masks).background
    assert flow.passing is not None
    assert flow.passing[other].mean() < 0.1


def test_where_everything_seems_to_pass_the_pixels_beside_the_mask_stay_known() -> None:
    _, masks, _ = _scene(travels=False)
    flow = np.full((FRAMES - 1, HEIGHT, WIDTH, 2), (20, 0), np.float32)
    passing = passing_things(flow, -flow, [0 * flow] * 2, masks, np.zeros(FRAMES - 1, bool))
    assert passing.mean() > 0.5
    assert not passing[dilate(masks, 8)].any()
