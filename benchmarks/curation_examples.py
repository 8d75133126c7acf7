"""Examples for `train_curation.py`: pieces of photos whose masks `patchmatch` has inpainted.

    python benchmarks/curation_examples.py FOLDER [--shared ../shared] [--count 16000] [--seed 0] [--held-out]

Files are float16 (16, 120, 120, 18): what the network is given, what it should return, the truth, and the unit of the
first two. Otherwise as `mark_examples.py`.
"""

import numpy as np
from mark_examples import TOGETHER, write_examples
from photo_pieces import as_filmed, collage, piece, read_photo, shape
from text_scenes import Random, Sources

from vidinpaint.core.window import Box
from vidinpaint.inpainters.correction import network_input
from vidinpaint.inpainters.exemplar.line_guide import line_guide
from vidinpaint.inpainters.exemplar.patchmatch import EXTRA_RADIUS, SKETCH_PULL, THIN, PatchMatch
from vidinpaint.inpainters.network_sketch import network_sketch

SIDE, KEPT = 168, Box(24, 24, 120, 120)  # of a picture, and the part that is stored
LARGEST = 36, 56, 96  # pixels, of the shorter side of the masks in one picture
MASKED = 0.15, 0.3  # share of a picture from which on no further mask is added
COLLAGES = 0.1  # share of the pictures with shapes on them: photos have few of the clear outlines of rooms and cartoons
FILMED = 0.4  # share of the pictures that are as soft as frames of large clips


def random_mask(random: Random) -> np.ndarray:
    """bool (SIDE, SIDE): shapes in the part that is stored; thin ones would get no patches."""
    mask, enough, largest = np.zeros((SIDE, SIDE), bool), random.uniform(*MASKED), random.choice(LARGEST)
    while mask[KEPT.slices].mean() < enough:
        mask[KEPT.slices] |= shape(random, KEPT.height, KEPT.width, random.uniform(2 * THIN, largest)) > 127
    return mask


def example(random: Random, photos: list[np.ndarray]) -> np.ndarray:
    picture = (collage, as_filmed, piece)[random.choice(3, p=[COLLAGES, FILMED, 1 - COLLAGES - FILMED])]
    truth, mask = picture(random, photos, SIDE, SIDE), random_mask(random)
    known = np.ascontiguousarray(truth * ~mask[..., None])
    lines = network_sketch(known, mask)
    guide = line_guide(known, mask, lines)
    patches = PatchMatch().inpaint_guided(known, mask, guide, EXTRA_RADIUS, SKETCH_PULL).clip(0, 1)
    truth, mask, lines, patches = (one[KEPT.slices] for one in (truth, mask, lines, patches))
    given, unit = network_input(patches, lines, mask)
    return np.dstack([given, (truth - patches) / unit, truth, np.full(mask.shape, unit)])


def examples(random: Random, found: Sources) -> np.ndarray:
    """What one file holds."""
    photos = list(map(read_photo, found.photos))
    return np.array([example(random, photos) for _ in range(TOGETHER)], np.float16)


if __name__ == "__main__":
    write_examples(examples, __doc__)
