"""Examples for `train_glyphs.py`: lines of text imposed on moving pictures, as the search for text sees them.

    python benchmarks/text_examples.py FOLDER [--shared ../shared] [--count 1000] [--seed 0] [--held-out]

Each short clip gets subtitles of random looks, places and times, or credits that move as one. The text detector says
where lines are in its middle frame, and for each of them an example is written: FOLDER/SEED_NUMBER.npz with

    inputs   float16 (h, w, 8): what the network sees, at full size
    opacity  uint8 (h, w), 0 to 255: of the text that is shown for most of the time in which the line is
    counted  bool (h, w): False where text is shown for a part of that time only, or other lines are
    height   pixels of the line

Several processes with other seeds can write to one folder. `--held-out` takes the clips, photos and fonts that training
never sees.
"""

import argparse
import tempfile
from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np
from cases import shared_folder
from imposed_marks import write_clip
from text_scenes import Text, random_footage, random_texts, sources
from tqdm import tqdm

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.activity import Activity
from vidinpaint.detection.text.glyph_network import GlyphNetwork, inputs, seen_box
from vidinpaint.detection.text.glyphs import glyphs_of
from vidinpaint.detection.text.looks import looks_at
from vidinpaint.detection.text.planes import clearest_plane, in_plane
from vidinpaint.detection.text.probability_map import FindLines
from vidinpaint.detection.text.samples import Track, sampled
from vidinpaint.detection.text.statistics import LineStatistics
from vidinpaint.detection.text.timing import timed
from vidinpaint.detection.text.whole_lines import whole_line
from vidinpaint.masks.sources.text import Text as TextSource

RATE = Fraction(25)
QUALITIES = (16, 20, 23, 26, 30)  # crf of x264
MOST = 0.6  # of the time of a line, from which a text counts as its own
SHOWN = 0.5  # opacity from which a text counts as shown
LEAST = 20  # pixels of text

Example = dict[str, np.ndarray]


class Recorder(GlyphNetwork):
    """Notes what the network would see, and finds nothing."""

    def __init__(self) -> None:
        self.box: Box | None = None

    def probability(
        self, statistics: LineStatistics, inside: np.ndarray, usable: np.ndarray, height: int
    ) -> np.ndarray:
        """See `GlyphNetwork`."""
        self.box, self.height = seen_box(inside, height), height
        self.inputs, self.usable = (values[self.box.slices] for values in (inputs(statistics, inside, usable), usable))
        return np.zeros(usable.shape, np.float32)

    def as_mark(self, frames: np.ndarray, inside: np.ndarray, height: int) -> np.ndarray:
        """See `GlyphNetwork`."""
        return np.zeros(inside.shape, np.float32)


def examples_of(frames: np.ndarray, texts: list[Text], find_lines: FindLines) -> Iterator[Example]:
    """One for each line that is found in the middle frame where there is imposed text; frames uint8 (T, H, W, 3) RGB.

    Texts that move are followed, as `moving_lines` does it: the frames are shifted so that they stand still.
    """
    middle, moving = len(frames) // 2, texts[0].moves
    if moving:
        frames = np.stack([_shifted(frame, *texts[0].shift(t - middle)) for t, frame in enumerate(frames)])
    boxes, clip = [line.box for line in find_lines(frames[middle])], _footage(frames)
    for box in boxes:
        owner = max(texts, key=lambda text: float(text.opacity_in(box, middle).sum()))
        whole = clip.cut(*_inside(box, owner, len(frames), *frames.shape[1:3]))
        track = _track(whole, box, owner)
        if track is None:
            continue
        recorder, footage = Recorder(), in_plane(whole, track.plane)
        look = whole_line(next(iter(looks_at(footage, [track], Activity(footage, [])))), lambda _: []).near(None)
        start, stop, visibility = timed(look, footage.shots)
        others = [] if moving else [other for other in boxes if other != box]
        glyphs_of(look, visibility, start, stop, others, recorder)
        if recorder.box is None:
            continue
        seen = replace(recorder.box, x=recorder.box.x + look.box.x, y=recorder.box.y + look.box.y)
        opacity, counted = np.zeros(recorder.usable.shape, np.float32), recorder.usable.copy()
        for text in texts:
            share = max(0, min(stop, text.stop) - max(start, text.start)) / (stop - start)
            own = text.opacity_in(seen, middle)
            if share > MOST:
                opacity = np.maximum(opacity, own)
            elif share > 0:
                counted &= own < 0.05
        if (opacity[counted] > 0.1).sum() > LEAST:
            yield {
                "inputs": recorder.inputs.astype(np.float16),
                "opacity": np.round(255 * opacity).astype(np.uint8),
                "counted": counted,
                "height": np.array(recorder.height),
            }


def _inside(box: Box, text: Text, frames: int, height: int, width: int) -> tuple[int, int]:
    """start, stop: the frames that hold all of a box, which is around a line in the middle frame and moves with it."""
    inside = []
    for frame in range(frames):
        x, y = text.shift(frame - frames // 2)
        if min(box.x + x, box.y + y, width - box.x - x - box.width, height - box.y - y - box.height) >= 0:
            inside.append(frame)
    return inside[0], inside[-1] + 1


def _track(footage: Footage, box: Box, text: Text) -> Track | None:
    """The line in a box as the search follows it, whose text is known; None if no sampled frame shows it."""
    frames = sampled(footage)
    shown = [frame for frame in frames if text.shown(frame) > SHOWN]
    if not shown:
        return None
    after = max((frame for frame in frames if frame < shown[0]), default=-1)
    before = min((frame for frame in frames if frame > shown[-1]), default=len(footage))
    middle = len(footage) // 2
    plane = clearest_plane(footage.rgb(middle, middle + 1)[0], box)
    return Track(box, shown[0], shown[-1], 1.0, after, before, tuple(shown), plane)


def _footage(frames: np.ndarray) -> Footage:
    grey = np.stack([cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY) for frame in frames])
    times = tuple(frame / RATE for frame in range(len(frames)))
    return Footage(
        frames.shape[1],
        frames.shape[2],
        times,
        ((0, len(frames)),),
        lambda start, stop: frames[start:stop],
        lambda start, stop: grey[start:stop],
    )


def _shifted(frame: np.ndarray, x: int, y: int) -> np.ndarray:
    """The frame seen from (x, y); its edge is repeated."""
    height, width = frame.shape[:2]
    return np.asarray(
        frame[np.clip(np.arange(height) + y, 0, height - 1)][:, np.clip(np.arange(width) + x, 0, width - 1)]
    )


def encoded(frames: list[np.ndarray], crf: int) -> np.ndarray:
    """What x264 leaves of frames uint8 (H, W, 3) RGB: uint8 (T, H, W, 3)."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "clip.mp4"
        write_clip(path, frames, RATE, crf, preset="veryfast")
        capture = cv2.VideoCapture(str(path))
        decoded = []
        while (read := capture.read())[0]:
            decoded.append(np.ascontiguousarray(read[1][..., ::-1]))
    return np.stack(decoded)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--count", type=int, default=1000)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--held-out", action="store_true")
    options = parser.parse_args()
    found = sources(shared_folder(options.shared) / "data", options.held_out)
    options.folder.mkdir(parents=True, exist_ok=True)
    find_lines = TextSource().finder()
    random, written = np.random.default_rng(options.seed), 0
    with tqdm(total=options.count, unit="example") as progress:
        while written < options.count:
            frames = random_footage(random, found)
            texts = random_texts(random, found, len(frames), *frames[0].shape[:2])
            for text in texts:
                frames = [text.over(frame, t) for t, frame in enumerate(frames)]
            shown = encoded(frames, int(random.choice(QUALITIES)))
            for example in examples_of(shown, texts, find_lines):
                np.savez_compressed(options.folder / f"{options.seed}_{written:05d}.npz", **example)  # type: ignore[arg-type]
                written += 1
                progress.update()


if __name__ == "__main__":
    main()
