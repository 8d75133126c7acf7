"""Agreement of the two directions, and sharp pixels where they agree."""

import numpy as np

from tests.scenes import box_masks, pan, psnr
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.mask_pixels import MaskPixels
from vidinpaint.propagation.agreement import local_difference
from vidinpaint.propagation.propagate import propagate
from vidinpaint.propagation.trace import Candidates


def _candidates(error: list[float], hops: list[int], colours: np.ndarray) -> Candidates:
    count = len(error)
    frame, position = np.zeros((count, 2), np.int32), np.zeros((count, 2, 2), np.float32)
    twice = np.repeat(np.array(error, np.float32)[:, None], 2, 1)
    return Candidates(frame, position, twice, np.repeat(np.array(hops, np.int32)[:, None], 2, 1), colours, 0 * twice)


def test_the_difference_is_a_local_mean_over_what_both_sides_show() -> None:
    masks = np.zeros((1, 3, 12), bool)
    masks[0, 1, [1, 2, 9]] = True
    mask_pixels = MaskPixels.of(masks)
    colours = np.zeros((3, 2, 3), np.float32)
    colours[0, 1], colours[1, 1], colours[2, 1] = 0.4, 0.2, 0.6
    weights = np.array([[1, 1], [1, 1], [1, 0]], np.float32)
    difference = local_difference(
        mask_pixels.index_map(masks.shape), mask_pixels, _candidates([0] * 3, [1] * 3, colours), weights
    )
    assert np.allclose(difference, [0.3, 0.3, 0])


def _flow(frames: int, height: int, width: int, dx: float, error: float) -> FlowPair:
    forward = np.zeros((frames - 1, height, width, 2), np.float32)
    forward[..., 0] = dx
    disagreement = np.full(forward.shape[:3], error, np.float32)
    return FlowPair(forward, -forward, disagreement, disagreement.copy(), np.zeros(frames - 1, bool))


def test_long_traces_stay_sharp() -> None:
    truth = pan(12, 48, 96, 4.0)
    masks = box_masks(12, 48, 96, (40, 12, 16, 20))
    pixels, unknown = np.where(masks[..., None], 0, truth).astype(np.float32), masks.copy()
    propagate(pixels, unknown, _flow(12, 48, 96, -4.0, 0.0))
    assert psnr(pixels, truth, masks) > 40
