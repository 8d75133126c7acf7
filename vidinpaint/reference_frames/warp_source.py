"""One frame of a shot warped onto a crop of another: by the homography, then along the remaining flow.

A homography holds for a plane; what is in front of it or behind it is off by some pixels. This parallax is estimated as
flow where both frames are known, and interpolated smoothly under the mask. Larger flow is of objects that move.
"""

from dataclasses import dataclass

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.flow.consistency import forward_backward_error
from vidinpaint.flow.downscaling import LONGEST, downscaling_steps
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.reference_frames.alignment import IDENTITY, ShotFrame

MAX_PARALLAX = 20.0  # pixels of flow away from the plane; more is another motion
MOST_HALVINGS = 3  # of a crop for its flow, as in frames of 4K


@dataclass(frozen=True)
class WarpedSource:
    """A source as the crop of the target would show it.

    pixels      float32 (h, w, 3) RGB in [0, 1]
    valid       bool (h, w): which of them the source knows
    provenance  uint8 (h, w), `Source`: where the source itself has them from
    """

    pixels: np.ndarray
    valid: np.ndarray
    provenance: np.ndarray


def warp_source(
    target: np.ndarray, unknown: np.ndarray, box: Box, source: ShotFrame, provenance: np.ndarray, homography: np.ndarray
) -> WarpedSource:
    """Warp `source` onto the crop `box` of a target.

    target      float32 (h, w, 3), unknown bool (h, w): the crop of the target, and which of its pixels are unknown
    provenance  uint8 (H, W), `Source`: where each pixel of the source came from
    homography  from pixels of the whole target to those of the source
    """
    if homography is IDENTITY:
        region = box.slices
        return WarpedSource(source.pixels[region].astype(np.float32), ~source.mask[region], provenance[region])
    height, width = provenance.shape
    no_flow = np.zeros((box.height, box.width, 2), np.float32)
    by_plane = _sample(source, provenance, *_positions(homography, box, no_flow))
    parallax = _parallax(target, unknown, by_plane, downscaling_steps(width, height, LONGEST))
    return _sample(source, provenance, *_positions(homography, box, parallax))


def _positions(homography: np.ndarray, box: Box, flow: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """float32 (h, w) twice: x and y in the source of every pixel of the crop, moved by the flow."""
    x = np.arange(box.x, box.x + box.width) + flow[..., 0]
    y = np.arange(box.y, box.y + box.height)[:, None] + flow[..., 1]
    u, v, w = (row[0] * x + row[1] * y + row[2] for row in homography)
    return (u / w).astype(np.float32), (v / w).astype(np.float32)


def _sample(source: ShotFrame, provenance: np.ndarray, x: np.ndarray, y: np.ndarray) -> WarpedSource:
    rows, columns = _reached(y, provenance.shape[0]), _reached(x, provenance.shape[1])
    colours, mask = (each[rows, columns].astype(np.float32) for each in (source.pixels, source.mask))
    x, y = x - columns.start, y - rows.start
    pixels = cv2.remap(colours, x, y, cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE)
    unknown = cv2.remap(mask, x, y, cv2.INTER_LINEAR, borderMode=cv2.BORDER_CONSTANT, borderValue=1)
    sampled = cv2.remap(provenance[rows, columns], x, y, cv2.INTER_NEAREST, borderMode=cv2.BORDER_REPLICATE)
    return WarpedSource(np.clip(pixels, 0, 1), unknown < 0.01, sampled)


def _reached(positions: np.ndarray, size: int) -> slice:
    """The rows or columns that cubic interpolation reads at these positions; at least one."""
    first, last = np.clip([np.nanmin(positions) - 2, np.nanmax(positions) + 3], 0, size - 1)
    return slice(int(first), int(last) + 1)


def _parallax(target: np.ndarray, unknown: np.ndarray, warped: WarpedSource, steps: int) -> np.ndarray:
    """Flow float32 (h, w, 2) from the target to the warped source, smooth where either is unknown.

    steps  further halvings of the size at which it is estimated
    """
    known = ~unknown & warped.valid
    if not known.any():
        return np.zeros((*unknown.shape, 2), np.float32)
    pair, masks = np.stack([target, warped.pixels]), np.stack([unknown, ~warped.valid])
    finest = min(1 + steps, MOST_HALVINGS)
    with one_opencv_thread():
        forward, backward = MaskedDis(finest=finest).estimate_around(pair, masks, np.ones(1, bool))
    unreliable = ~known | (forward_backward_error(forward, backward) > 1) | (lengths(forward[0]) > MAX_PARALLAX)
    return np.asarray(smooth_interpolation(forward, unreliable, ROUGH)[0])
