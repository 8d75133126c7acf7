"""Flow completion per pair of frames: two hypotheses of the motion under the masks, compared on the pixels around.

Flow under a mask cannot be estimated, and near one it is wrong. Both are replaced by either the smooth interpolation of
the flow (Laplace's equation) or the motion of one plane (`planar.py`), whichever explains the known pixels around each
connected region better. Using only one of the two costs 1.4 and 0.4 dB.
"""

import cv2
import numpy as np

from vidinpaint.flow.captured_planes import free_captured
from vidinpaint.flow.planar import fit_planar, planar_fields, planar_motion
from vidinpaint.flow.unreliable_flow import NEAR
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.kernels import kernel, run_in_ranges
from vidinpaint.numerics.laplace import ROUGH, smooth_interpolation
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.warping import bilinear

RING = 8  # pixels around a mask on which the hypotheses are compared
MAX_DIFFERENCE = 25.0  # grey levels: limit of one pixel's error
MIN_MOTION = 0.05  # pixels per frame: a plane that moves less is taken to rest
SAMPLED = 4  # pixels between the places where that is measured
MAX_ERROR_RATIO, TOLERANCE = 0.9, 0.3  # the plane is used if its error is at most ratio * smooth error + grey levels
MIN_PIXELS = 30  # ring pixels: with fewer, the plane is used without a comparison


def complete(
    flow: np.ndarray,
    unreliable: np.ndarray,
    masks: np.ndarray,
    partner_masks: np.ndarray,
    grey: np.ndarray,
    partner_grey: np.ndarray,
) -> tuple[np.ndarray, np.ndarray]:
    """Flow with its unreliable pixels replaced, a new array; and the planes' parameters, float64 (P, 8).

    flow          float32 (P, H, W, 2), from each picture to its partner
    unreliable    bool (P, H, W): pixels to replace, at least the masks (`unreliable_flow.py`)
    masks         bool (P, H, W) of the pictures, `partner_masks` of the partners
    grey          float32 (P, H, W) grey levels 0..255 of the pictures, `partner_grey` of the partners
    """
    smooth = smooth_interpolation(flow, unreliable, ROUGH)
    planes = background_planes(flow, dilate(masks, NEAR))
    planar = _use_plane(smooth, planes, unreliable, masks, partner_masks, grey, partner_grey)
    run_in_ranges(_apply, len(planar), smooth, planes, planar)
    return smooth, planes


def background_planes(flow: np.ndarray, near: np.ndarray, known: np.ndarray | None = None) -> np.ndarray:
    """float64 (P, 8): the motion of the background around the masks, by the parameters of `planar.py`.

    flow float32 (P, H, W, 2); near bool (P, H, W): the masks and what lies beside them, where flow is not trusted.
    Planes that hardly move there are exactly zero, which neither blurs nor drifts. known, the same: where it is
    trusted. Default: everywhere else.
    """
    known = ~near if known is None else known
    planes = fit_planar(flow, known)
    free_captured(planes, flow, known)
    sampled = near[:, ::SAMPLED, ::SAMPLED]
    length = lengths(planar_fields(planes, *sampled.shape[1:]))  # the parameters hold for any size of the picture
    mean = (length * sampled).sum((1, 2)) / np.maximum(sampled.sum((1, 2)), 1)
    planes[(mean < MIN_MOTION) & sampled.any((1, 2))] = 0
    return planes


def _use_plane(
    smooth: np.ndarray,
    planes: np.ndarray,
    unreliable: np.ndarray,
    masks: np.ndarray,
    partner_masks: np.ndarray,
    grey: np.ndarray,
    partner_grey: np.ndarray,
) -> np.ndarray:
    """bool (P, H, W): where the plane is used; the same within each connected part of `unreliable`."""
    planar = np.zeros(unreliable.shape, bool)
    partner_known = ~dilate(partner_masks, 1, "square")
    ring = dilate(masks, RING, "square") & ~dilate(masks, 1, "square")
    errors = np.full((*ring.shape, 2), -1, np.float32)
    run_in_ranges(_measure_ring, len(ring), smooth, planes, ring, partner_known, grey, partner_grey, errors)
    for pair in range(len(unreliable)):
        count, label = cv2.connectedComponents(unreliable[pair].astype(np.uint8))
        both = errors[pair, ..., 0] >= 0
        parts = label[both]
        total = np.bincount(parts, minlength=count)
        smooth_error, plane_error = (
            np.bincount(parts, errors[pair, ..., which][both], count) / np.maximum(total, 1) for which in (0, 1)
        )
        use_plane = (plane_error <= MAX_ERROR_RATIO * smooth_error + TOLERANCE) | (total <= MIN_PIXELS)
        use_plane[0] = False
        planar[pair] = use_plane[label]
    return planar


@kernel
def _measure_ring(  # type: ignore[no-untyped-def]
    start, stop, smooth, planes, ring, partner_known, grey, partner_grey, errors
):  # fmt: skip
    """errors (P, H, W, 2): grey difference by smooth flow and by the plane; unchanged where an end is not known."""
    _, H, W = ring.shape
    for pair in range(start, stop):
        for y in range(H):
            for x in range(W):
                if not ring[pair, y, x]:
                    continue
                smooth_error, plane_error = np.float32(-1), np.float32(-1)
                for which in range(2):
                    if which == 0:
                        dx, dy = smooth[pair, y, x, 0], smooth[pair, y, x, 1]
                    else:
                        dx, dy = planar_motion(planes, pair, np.float64(x), np.float64(y), H, W)
                    at_x, at_y = np.float32(x) + dx, np.float32(y) + dy
                    if at_x < 0 or at_y < 0 or at_x > W - 1 or at_y > H - 1:
                        break
                    if not partner_known[pair, int(at_y + 0.5), int(at_x + 0.5)]:
                        break
                    difference = abs(bilinear(partner_grey[pair], at_x, at_y) - grey[pair, y, x])
                    smooth_error, plane_error = plane_error, min(difference, np.float32(MAX_DIFFERENCE))
                else:
                    errors[pair, y, x, 0], errors[pair, y, x, 1] = smooth_error, plane_error


@kernel
def _apply(start, stop, smooth, planes, planar):  # type: ignore[no-untyped-def]
    """Write the plane's motion into the smooth flow where `planar` is True, in place."""
    _, H, W = planar.shape
    for pair in range(start, stop):
        for y in range(H):
            for x in range(W):
                if planar[pair, y, x]:
                    dx, dy = planar_motion(planes, pair, np.float64(x), np.float64(y), H, W)
                    smooth[pair, y, x, 0], smooth[pair, y, x, 1] = dx, dy
