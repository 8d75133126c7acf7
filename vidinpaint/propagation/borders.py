"""Closing borders: inpainted pixels are changed by a membrane until they meet the known pixels around them.

The step across the border of a mask is interpolated inward and fades with the distance (Perez et al. 2003, Poisson
Image Editing, section 2; the fade keeps the brightness of the inside). This closes seams that
`vidinpaint.propagation.seams` leaves where its sources are wrong. Where there is no seam it takes slopes of the picture
for steps (docs/checking.md), so it is used for windows that fail the check.
"""

import cv2
import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.numerics.channels import channel_max
from vidinpaint.numerics.laplace import smooth_interpolation
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.threads import in_threads

ALONG = 2.0  # pixels: sigma over which steps are averaged
PLAIN = 2 / 255  # contrast, beyond the usual one, at which a step counts a quarter: an edge would spread as a glow
BESIDE = 4  # known pixels around a mask; in a single row, a line that runs along its border has no contrast


def close_borders(canvas: Canvas, reach: float) -> Canvas:
    """The canvas with the membrane added to every inpainted pixel.

    Pixels that show what passes by are no background, and stay as they are.

    reach: distance in pixels over which the membrane falls by a factor of e; 0 or less returns the same canvas
    """
    inpainted = canvas.inpainted
    if reach <= 0 or not inpainted.any():
        return canvas
    pixels, shape = canvas.pixels.copy(), inpainted.shape[:0:-1]

    def close(t: int) -> None:
        box = bounding_box(inpainted[t])
        if box:
            region = (t, *box.expanded(BESIDE, BESIDE, *shape).slices)
            ground = np.True_ if canvas.doubted is None else ~canvas.doubted[region]
            pixels[region] = _closed(pixels[region], inpainted[region] & ground, ~inpainted[region] & ground, reach)

    in_threads(close, range(len(pixels)))
    return Canvas(pixels, canvas.source, luma=canvas.luma)


def _closed(frame: np.ndarray, mask: np.ndarray, known: np.ndarray, reach: float) -> np.ndarray:
    """Frame float32 (H, W, 3) with the membrane added inside the mask, bool (H, W).

    known  bool (H, W): the pixels around the mask that it has to meet
    """
    border = dilate(mask, 1, "square") & known
    if not border.any():
        return frame
    variance = _variance(frame, mask) + _variance(frame, known)
    trust = border / np.square(1 + variance / (PLAIN**2 + np.median(variance[border])))
    step = local_mean(frame - _mean_of_neighbours(frame, mask), trust, ALONG)
    membrane = smooth_interpolation(step[None], ~border[None])[0]
    depth = cv2.distanceTransform(mask.astype(np.uint8), cv2.DIST_L2, 5) - 1
    membrane *= np.where(mask, np.exp(-depth / np.float32(reach)), 0).astype(np.float32)[..., None]
    return np.asarray(np.clip(frame + membrane, 0, 1))


def _variance(frame: np.ndarray, side: np.ndarray) -> np.ndarray:
    """float32 (H, W): that of neighbouring pixels on one side of the border, bool (H, W), near each pixel."""
    squares = channel_max(np.square(frame - _mean_of_neighbours(frame, side)))
    return local_mean(squares, side, 1.0)


def _mean_of_neighbours(picture: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """float32 (H, W, 3): mean of the masked pixels among the 3 x 3 around each pixel; 0 if there are none."""
    weight = cv2.boxFilter(mask.astype(np.float32), -1, (3, 3), normalize=False, borderType=cv2.BORDER_CONSTANT)
    total = cv2.boxFilter(picture * mask[..., None], -1, (3, 3), normalize=False, borderType=cv2.BORDER_CONSTANT)
    return np.asarray(total / np.maximum(weight, 1)[..., None])
