"""A mark that was only found in some of the shots that show it."""

from dataclasses import replace

import numpy as np

from tests.detection.marks.test_confirmation import found
from tests.detection.marks.test_find import HEIGHT, WIDTH, footage, texture
from tests.detection.marks.test_recognised import MIDDLE, rings
from vidinpaint.detection.marks.next_shots import through_shots


def test_it_is_prolonged_up_to_a_shot_without_it_or_with_another_find() -> None:
    alpha = 0.5 * rings(MIDDLE) * (np.arange(30) < 24)[:, None, None]
    clip = footage(0.6 * texture(HEIGHT, WIDTH) * (1 - alpha) + 255 * alpha)
    clip = replace(clip, shots=tuple((start, start + 6) for start in range(0, 30, 6)))
    marks = [replace(found(rings(MIDDLE)), start=start, stop=stop) for start, stop in ((0, 4), (12, 18))]
    assert [one.frames() for one in through_shots(clip, marks)] == [(0, 4), (6, 24)]
