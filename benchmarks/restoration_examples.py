"""Examples for `train_restoration.py`: the `Evidence` of frames with random marks, which are estimated as in a run.

    python benchmarks/restoration_examples.py FOLDER [--shared ../shared] [--count 16000] [--seed 0] [--held-out]

Files are float16 (n, h, w, 34): `Evidence.of_frame`, and by how much the truth differs from the un-blended frame.
Otherwise as `mark_examples.py`.
"""

from collections.abc import Iterator

import cv2
import numpy as np
from mark_examples import QUALITIES, TOGETHER, background, encoded, write_examples
from random_marks import random_mark
from text_scenes import Random, Sources

from vidinpaint.core.window import Box
from vidinpaint.flow.dis import Dis
from vidinpaint.marks.estimation import estimate
from vidinpaint.marks.evidence import Evidence
from vidinpaint.marks.template import VISIBLE, Template
from vidinpaint.marks.template_fit import MAX_OPAQUE
from vidinpaint.marks.unblending import opaque_part, unblend
from vidinpaint.marks.variety import variety
from vidinpaint.numerics.morphology import bounding_box, dilate

LENGTHS = (1, 12, 16, 16, 20, 20, 24, 24, 28, 32, 40)  # frames
SIZES = 11.0, 55.0  # pixels of a font
KEPT, FRAMES = Box(24, 8, 96, 64), 4  # of each clip
OF_CLIPS = 0.65  # part of the backgrounds
VIVID = 0.1  # the same
OPAQUE = 0.15  # part of the marks that are made opaque, beside those that are
KNOWN = 0.2  # part of the marks whose template is given
UNSTEADY = 0.15  # part of those that shimmer and tremble, as some real ones do


def vivid(random: Random, frames: np.ndarray) -> np.ndarray:
    """With what the clips lack, so that it would be taken for noise: spots of colour, and things in a single frame."""
    length, height, width, _ = frames.shape
    step, size = int(random.integers(8)), random.uniform(2, 8)
    spots = cv2.GaussianBlur(random.standard_normal((height, width + step * length, 3), np.float32), (0, 0), size)
    spots *= random.uniform(0.03, 0.15) / spots.std()
    if random.random() < 0.6:
        frames = frames.mean() + np.stack([spots[:, step * t :][:, :width] for t in range(length)])
    for t in random.integers(length, size=2 * length):
        thing = Box(*random.integers((16, 16, 4, 4), (width - 32, height - 24, 20, 20)).tolist())
        frames[t, *thing.slices] += random.normal(0, 0.3) + random.normal(0, 0.1, 3)
    return np.clip(frames, 0, 1)


def with_mark(random: Random, frames: np.ndarray, mark: np.ndarray, exact: bool) -> Iterator[np.ndarray]:
    """uint8 (h, w, 3) each. Unless it is exact, the mark may have been scaled with the clip, or be unsteady."""
    ringing, unsteady = (random.random() * (not exact and random.random() < part) for part in (0.25, UNSTEADY))
    mark = mark + np.float32(0.6 * ringing) * (mark - cv2.GaussianBlur(mark, (0, 0), random.uniform(0.7, 1.3)))
    for frame in frames:
        move = np.column_stack([np.eye(2), random.normal(0, 0.15 * unsteady, 2)])
        now = cv2.warpAffine(mark, move, mark.shape[1::-1]) * np.float32(random.normal(1, 0.08 * unsteady))
        yield np.clip(255 * (frame * (1 - now[..., 3:]) + now[..., :3]) + 0.5, 0, 255).astype(np.uint8)


def given_template(random: Random, mark: np.ndarray) -> Template:
    """The true one, or one that is a little off, as that of another clip is."""
    off = float(random.choice([0, 0, 0.02, 0.05]))
    mark = mark + random.normal(0, 8 * off) * (cv2.GaussianBlur(mark, (0, 0), 0.7) - mark)
    uneven = cv2.GaussianBlur(random.standard_normal(mark.shape[:2], np.float32), (0, 0), 1)
    alpha = np.clip(mark[..., 3] * (random.normal(1, off + 0.003) + 2 * off * uneven), 0, 1)
    return Template(alpha, np.clip(mark[..., :3] / (mark[..., 3:] + 1e-6), 0, 1), np.float32(off) * (alpha > VISIBLE))


def of_clip(random: Random, shown: np.ndarray, truth: np.ndarray, mark: np.ndarray, known: bool) -> list[np.ndarray]:
    marked, rough = mark[..., 3] > VISIBLE, np.zeros(mark.shape[:2], bool)
    if not (box := bounding_box(marked)):
        return []
    rough[box.expanded(8, 8, *rough.shape[::-1]).slices] = True
    rough[:6] = rough[-6:] = False
    if known:
        template, support, still = given_template(random, mark), dilate(marked, 2), variety(shown, rough)[1]
    else:
        found = estimate(shown, rough)
        template, support, still = found.template, found.support, found.still
    if support[KEPT.slices].sum() < 100 or opaque_part(template)[support].mean() > MAX_OPAQUE:
        return []
    pixels, deviation = unblend(shown, template)
    pixels[:, ~support], deviation[:, ~support] = shown[:, ~support], 0
    evidence = Evidence(shown, pixels, deviation, template, None if still else Dis(sparse=True).estimate)
    seen = {t: evidence.of_frame(t, KEPT) for t in random.permutation(len(shown))[: 2 if still else FRAMES]}
    return [np.dstack([one, truth[t, *KEPT.slices] - one[..., :3]]) for t, one in seen.items()]


def examples(random: Random, found: Sources) -> np.ndarray:
    """What one file holds."""
    length, known = int(random.choice(LENGTHS)), random.random(TOGETHER) < KNOWN
    truths = [background(random, found, length, OF_CLIPS) for _ in range(TOGETHER)]
    truths = [vivid(random, one) if random.random() < VIVID else one for one in truths]
    sizes = np.exp(random.uniform(*np.log(SIZES), TOGETHER))
    marks = [random_mark(random, found.fonts, size, *truths[0].shape[1:3]) for size in sizes.tolist()]
    marks = [mark / (mark.max() + 1e-6) if random.random() < OPAQUE else mark for mark in marks]
    marked = np.concatenate([list(with_mark(random, *case)) for case in zip(truths, marks, known)], axis=1)
    shown = map(np.ascontiguousarray, np.split(encoded(marked, int(random.choice(QUALITIES))), TOGETHER, axis=1))
    return np.array([one for case in zip(shown, truths, marks, known) for one in of_clip(random, *case)], np.float16)


if __name__ == "__main__":
    write_examples(examples, __doc__)
