"""`handicap`: a factor on the distance to each patch, so that plain and distant patches are copied less.

Of two patches that are equally unrelated to a third, the plainer one is nearer to it: the expected squared difference
is the sum of both variances. Wherever nothing fits well, the plainest patch of the picture would therefore win, and
then fit itself: that is how fog and dull carpets grow. So distances count relative to the contrast of the source, part
way to a normalised correlation. And what is hidden is more often like what lies beside it than like what is far away.
"""

import cv2
import numpy as np

from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.morphology import distance_outside

CONTRAST_POWER = 0.3  # of the variance; with more, things are copied that stand out, with 0 fog is back
PLAIN = 4 / 255  # standard deviation that is as good as none: noise gives a patch no advantage
DISTANCE_POWER = 0.8  # of the distance from the mask, in depths of the mask
MIN_DEPTH = 4.0  # pixels; thinner masks need as many patches to choose from


def handicap(image: np.ndarray, mask: np.ndarray, radius: int) -> np.ndarray:
    """float32 (H, W), above 0: that of the patch around each pixel; meaningless for patches that touch the mask.

    image float32 (H, W, 3) RGB in [0, 1]; mask bool (H, W), True = inpaint; radius of the patches in pixels.
    """
    side = (2 * radius + 1,) * 2
    variance = channel_mean(cv2.blur(image**2, side) - cv2.blur(image, side) ** 2)
    distance = distance_outside(~mask) / max(MIN_DEPTH, distance_outside(mask).max())
    return np.asarray((1 + distance) ** DISTANCE_POWER / (variance + PLAIN**2) ** CONTRAST_POWER, np.float32)
