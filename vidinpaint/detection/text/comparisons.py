"""`Comparisons`: what the pictures of sampled frames say about lines of text, each asked of them only once.

Lines are linked again whenever a short word is found. Only the frames around that word are then decoded again.
"""

from collections.abc import Callable
from functools import cache, lru_cache

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.text.planes import clearest_plane, core, high_frequencies, plane_of
from vidinpaint.numerics.correlation import correlation

PICTURES, LOOKS = 3, 256  # that are kept: the frames that were compared last, and their lines


class Comparisons:
    """read(frame): a picture uint8 (H, W, 3) RGB.

    plane     plane(frame, box): see `clearest_plane`
    likeness  likeness(earlier, later, box, plane): correlation of the high frequencies of two frames in a box, -1 to 1
    """

    def __init__(self, read: Callable[[int], np.ndarray]) -> None:
        picture = lru_cache(PICTURES)(read)

        @lru_cache(LOOKS)
        def look(frame: int, box: Box, plane: int) -> np.ndarray:
            return high_frequencies(plane_of(picture(frame), plane, box), box.height)[core(box).within(box).slices]

        self.plane = cache(lambda frame, box: clearest_plane(picture(frame), box))
        self.likeness = cache(lambda earlier, later, *place: correlation(look(earlier, *place), look(later, *place)))
