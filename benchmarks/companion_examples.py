"""Examples for `train_companions.py`: the `Choices` in real results of the pipeline, and the truth.

    python benchmarks/companion_examples.py THINGS FOLDER [--shared ../shared] [--scenes 4000] [--seed 0] [--held-out]

THINGS is the folder of `tracked_things.py`. Files are int8 (n, 96, 96, 54): the cues times 127; the pictures and the
truth from -128 to 127; the pixels that are written. A scene takes four seconds, and 10 MB.
"""

from collections.abc import Iterator
from unittest.mock import patch

import numpy as np
from companion_scenes import scene
from numpy.random import Generator
from shadow_examples import write_examples
from shadow_scenes import Material

import vidinpaint
from vidinpaint.core.window import Box
from vidinpaint.propagation.companions.choices import Draft, choices_in
from vidinpaint.propagation.companions.ground import GroundViews
from vidinpaint.stages.original import KeepOriginal

SIDE = 96


def of_draft(random: Generator, draft: Draft, truth: np.ndarray) -> Iterator[np.ndarray]:
    """One of each frame; truth float32 (T, H, W, 3)."""
    ground = GroundViews(draft.canvas.pixels, draft.canvas.inpainted, draft.flow)
    room = np.subtract(truth.shape[1:3], SIDE)
    for t in np.flatnonzero(draft.written.any((1, 2))).tolist() if room.min() >= 0 else ():
        y, x = np.clip(random.choice(np.argwhere(draft.written[t]), 3).mean(0) - SIDE / 2, 0, room).astype(int).tolist()
        box = Box(x, y, SIDE, SIDE)
        pictures, cues = choices_in(draft, ground, t, box)
        colours = 255 * np.dstack([*pictures, truth[t, *box.slices]]).clip(0, 1) - 128
        yield np.rint(np.dstack([127 * cues, colours, draft.written[t, *box.slices]]))


def examples(random: Generator, material: Material) -> Iterator[np.ndarray]:
    """Those of one scene; none if the pipeline needs no network for it."""
    (given, truth, masks), found = scene(random, material), []

    def record(draft: Draft, block: int) -> None:
        crop, exposure, window = map(original.call_args.kwargs.get, ("crop", "exposure", "window"))
        frames = truth[window.read_start : window.read_stop, *crop.slices] / np.float32(255)
        exposure.level(frames)
        found.extend(of_draft(random, draft, frames[window.owned]))

    with (
        patch.object(KeepOriginal, "__call__", autospec=True, side_effect=KeepOriginal.__call__) as original,
        patch("vidinpaint.stages.companions.separate_companions", record),
    ):
        if masks.any():
            vidinpaint.inpaint(given, masks, shadows=False, settings=["layers.on=false", "mask_fit.complete=false"])
    yield from found


if __name__ == "__main__":
    write_examples(examples, __doc__)
