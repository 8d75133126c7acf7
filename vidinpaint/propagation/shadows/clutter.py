"""`Clutter`: where something dark beside a mask is more likely a thing than a shadow.

Spectators, wheels and railings are darker than the background in some frames, too, and much is lost if they are
removed; a shadow that stays among them is hardly seen. So there it must be found at the same place beside the object
in most frames. On plain ground, where every shadow shows and little can be lost, one frame is enough.
"""

import cv2
import numpy as np

from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.shadows.along_masks import Centres, votes_around

FRAMES = 16  # before and after
FOR, AGAINST = 2, 3  # votes of a frame with a shadow and without one: it must be found in three of five that can tell
BESIDE = 15  # pixels around such a place that may belong to the same shadow
DETAIL, AROUND = (5, 5), (21, 21)  # pixels; size of what counts as detail, and of the neighbourhood that is judged
MAX_CONTRAST = 0.075  # of plain ground: the mean deviation of the logarithm of its brightness
BLACK = np.float32(0.03)  # added to every brightness, so that the noise of dark places is no contrast
MIN_SHARE = 0.15  # of a shadow; less is its own tip, which would stay as a speck
EDGE = 3  # pixels around what is ignored that show its own edge


class Clutter:
    """Of some consecutive frames.

    found, seen  bool (T, H, W): what differs from the background as a shadow does, and where both were compared
    """

    def __init__(self, found: np.ndarray, seen: np.ndarray, centres: Centres) -> None:
        self._votes, self._centres = FOR * found.view(np.int8) - AGAINST * (seen & ~found).view(np.int8), centres

    def among(self, shadow: np.ndarray, t: int, brightness: np.ndarray, ignored: np.ndarray) -> np.ndarray:
        """bool (H, W): that part of what seems the shadow in frame t.

        brightness float32 (H, W), 0 to 1; ignored bool (H, W): the object, and all else whose edge is no contrast.
        """
        if not shadow.any():
            return shadow
        votes = votes_around(self._votes, self._centres, t, FRAMES)
        lasting = cv2.blur(votes.astype(np.int16), (3, 3)) >= FOR
        clutter = shadow & _has_contrast(brightness, ignored) & ~dilate(lasting, BESIDE, "square")
        return clutter if np.count_nonzero(clutter) > MIN_SHARE * np.count_nonzero(shadow) else np.zeros_like(shadow)


def _has_contrast(brightness: np.ndarray, ignored: np.ndarray) -> np.ndarray:
    logarithm = np.log(np.maximum(brightness, 0) + BLACK)
    excess = cv2.absdiff(logarithm, cv2.blur(logarithm, DETAIL)) - np.float32(MAX_CONTRAST)
    excess[dilate(ignored, EDGE)] = 0
    return np.asarray(cv2.blur(excess, AROUND) > 0)
