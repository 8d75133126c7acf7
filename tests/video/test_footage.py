"""`open_footage`: what the searches for text and marks see of a clip."""

from dataclasses import replace
from pathlib import Path

import numpy as np

from vidinpaint.detection.marks.warmth import warmth_of
from vidinpaint.video.footage import open_footage
from vidinpaint.video.readers import open_reader

SAMPLES = Path(__file__).parents[2] / "sample_videos"


def test_the_warmth_of_stored_chroma_is_that_of_the_colours_that_are_shown() -> None:
    with open_reader(SAMPLES / "garden_truth.mp4") as reader:
        pts = np.array([scanned.pts for scanned in reader.scan()], np.int64)
        footage = open_footage(reader, pts, ((0, len(pts)),))
        stored, shown = (warmth_of(one).grey(0, 2).astype(float) for one in (footage, replace(footage, warmth=None)))
    assert np.corrcoef(stored.ravel(), shown.ravel())[0, 1] > 0.98
    assert shown.std() > 4
