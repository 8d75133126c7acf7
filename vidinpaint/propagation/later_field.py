"""`motion_to_later_field`: where the second field of an interlaced frame finds its pixels in the picture of the first.

Under the mask, the motion between the inpainted pictures tells. A camera that shakes does not move evenly from one to
the next, however; what the field itself shows around the mask corrects that, by one shift for all of it.
"""

import cv2
import numpy as np

from vidinpaint.flow.dis import Dis
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import shifted, warped
from vidinpaint.numerics.swing import swing

BLURRED, AROUND = 3, 24  # pixels from the mask up to which flow follows what is under it, and up to which it is asked


def motion_to_later_field(
    picture: np.ndarray, other: np.ndarray, share: float, field: np.ndarray, mask: np.ndarray
) -> np.ndarray:
    """Flow float32 (h, w, 2) from the field to the picture; inside `one_opencv_thread`.

    picture, other  uint8 (h, w) grey: inpainted, of this frame and of one beside it
    share           of the time from the picture to the other that passes until the field; negative for an earlier one
    field           uint8 (h, w) grey: as it was decoded, with the rows between its own interpolated
    mask            bool (h, w), True = inpainted
    """
    flow = -share * _between(picture, other)
    moved = warped(picture, flow)
    rest = Dis().between(np.where(mask, moved, field), moved)
    around = dilate(mask, AROUND) > dilate(mask, BLURRED)
    return np.asarray(flow + np.median(rest[around], axis=0)) if around.any() else flow


def _between(first: np.ndarray, second: np.ndarray) -> np.ndarray:
    """As `Dis.between`, which would miss the shift of a fast pan."""
    shift = swing(first, second)
    back = shifted(second, shift, first.shape[::-1], cv2.BORDER_REPLICATE)
    return np.asarray(Dis().between(first, back) + shift)


def moved_plane(plane: np.ndarray, flow: np.ndarray) -> np.ndarray:
    """What a plane (H, W) shows where flow leads, which may have been estimated at another size."""
    scale = np.divide(plane.shape, flow.shape[:2], dtype=np.float32)[::-1]
    return warped(np.ascontiguousarray(plane), cv2.resize(flow, plane.shape[::-1]) * scale)
