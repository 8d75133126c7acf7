"""Examples for `train_curation.py`: what each method makes of a random mask in a photo or a frame.

    python benchmarks/curation_examples.py FOLDER [--shared ../shared] [--count 16000] [--seed 0] [--held-out]

Files are float16 (16, 128, 128, 13): `vidinpaint.inpainters.curation.candidates`, and the truth. Otherwise as
`mark_examples.py`.
"""

import cv2
import numpy as np
from mark_examples import TOGETHER, write_examples
from text_scenes import Random, Sources, random_footage

from vidinpaint.core.window import Box
from vidinpaint.inpainters.curation import candidates
from vidinpaint.inpainters.exemplar.patchmatch import PatchMatch
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.training.data.masks import object_shape

SIDE, KEPT = 224, Box(48, 48, 128, 128)  # of a picture, and the part that is stored
SIZES = 20, 112  # pixels, of the sides of a mask
OF_CLIPS = 0.25  # part of the pictures


def picture(random: Random, found: Sources) -> np.ndarray:
    """float32 (SIDE, SIDE, 3) in [0, 1]."""
    if random.random() < OF_CLIPS:
        whole = random_footage(random, found)[0]
    else:
        whole = cv2.imread(str(found.photos[random.integers(len(found.photos))]), cv2.IMREAD_COLOR_RGB)
    height, width = whole.shape[:2]
    side = round(min(height, width) * random.uniform(0.45, 1))
    y, x = random.integers(height - side + 1), random.integers(width - side + 1)
    square = cv2.resize(whole[y : y + side, x : x + side], (SIDE, SIDE), interpolation=cv2.INTER_AREA)
    return square.astype(np.float32) / 255


def random_mask(random: Random) -> np.ndarray:
    """bool (SIDE, SIDE): a box, an ellipse or a shape in the middle."""
    height, width = random.integers(*SIZES, 2).tolist()
    ellipse = cv2.getStructuringElement(cv2.MORPH_ELLIPSE, (width, height))
    shapes = True, ellipse, object_shape(random, height, width), ~object_shape(random, height, width) & ellipse
    mask = np.zeros((SIDE, SIDE), bool)
    mask[Box((SIDE - width) // 2, (SIDE - height) // 2, width, height).slices] = shapes[random.integers(len(shapes))]
    return mask


def example(random: Random, found: Sources) -> np.ndarray:
    truth, mask = picture(random, found), random_mask(random)
    patches = inpaint_array(PatchMatch(repeats=False), truth, mask)
    return np.dstack([candidates(patches, mask), truth])[KEPT.slices]


def examples(random: Random, found: Sources) -> np.ndarray:
    """What one file holds."""
    return np.array([example(random, found) for _ in range(TOGETHER)], np.float16)


if __name__ == "__main__":
    write_examples(examples, __doc__)
