"""`edges_of`: the edges of a picture, by which a mark is recognised over any ground.

The edge of a mark keeps its course, but not its strength or its sign: a grey letter is darker than the sky and lighter
than a tree. So only the course counts, by the structure tensor of the colours (Di Zenzo 1986, A Note on the Gradient of
a Multi-Image). In the mean of pictures that move with the mark its edges stay, and those of the ground cancel out
(Dekel et al. 2017, On the Effectiveness of Visible Watermarks, section 3.1).
"""

import cv2
import numpy as np

from vidinpaint.numerics.kernels import kernel, read_only

CLEAR = 2.0  # grey levels per pixel at which an edge counts half
NEARBY = 9  # pixels of a side


def edges_of(picture: np.ndarray) -> np.ndarray:
    """float32 (h, w, 2) of a picture uint8 (h, w, 3): vectors at twice the angle of its edges, about 1 long at most.

    What is usual `NEARBY` is taken away, or every level stroke would be found in a wall of bricks.
    """
    dx, dy = (read_only(cv2.Sobel(picture, cv2.CV_16S, *order).reshape(-1, 3)) for order in ((1, 0), (0, 1)))
    edges = np.empty((*picture.shape[:2], 2), np.float32)
    _courses(dx, dy, edges.reshape(-1, 2))
    return np.asarray(edges - cv2.blur(edges, (NEARBY, NEARBY)))


@kernel
def _courses(dx, dy, edges):  # type: ignore[no-untyped-def]
    """Of Sobel's gradients (N, 3), which are eight times the true ones."""
    for k in range(len(edges)):
        xx = yy = xy = np.float32(0)
        for channel in range(3):
            x, y = np.float32(dx[k, channel]), np.float32(dy[k, channel])
            xx, yy, xy = xx + x * x, yy + y * y, xy + x * y
        scale = np.float32(1) / (xx + yy + np.float32(3 * (8 * CLEAR) ** 2))
        edges[k, 0], edges[k, 1] = (xx - yy) * scale, (xy + xy) * scale
