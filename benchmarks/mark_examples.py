"""Examples for `train_matte.py`: random marks over small parts of moving pictures, as x264 leaves them.

    python benchmarks/mark_examples.py FOLDER [--shared ../shared] [--count 16000] [--seed 0] [--held-out]

Sixteen examples are encoded as one clip, and written as FOLDER/SEED_NUMBER.npy, float16 (16, h, w, 15). The channels:

    0 to 6    `vidinpaint.marks.statistics` of the frames
    7 to 9    the mean of the frames without the mark
    10        the standard deviation of their luma
    11 to 14  the colour of the mark times its opacity, and the opacity

Several processes with other seeds can write to one folder. `--held-out` takes the clips, photos and fonts that training
never sees.
"""

import argparse
import tempfile
from collections.abc import Callable
from fractions import Fraction
from functools import cache, partial
from pathlib import Path

import cv2
import numpy as np
from cases import shared_folder
from imposed_marks import write_clip
from random_marks import random_mark
from text_scenes import Random, Sources, sources
from tqdm import trange

from vidinpaint.core.window import Box
from vidinpaint.marks.statistics import LUMA, statistics
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import open_reader

HEIGHT, WIDTH, TOGETHER = 80, 144, 16
LENGTHS = (1, 12, 16, 16, 20, 24, 24, 32, 40)  # frames
QUALITIES = (12, 16, 18, 18, 18, 20, 23, 23, 26, 29)  # crf of x264
SIZES = 10.0, 75.0  # pixels of a font
CLEAN = 0.2  # part of the examples without a mark


@cache
def _clip(path: Path) -> list[np.ndarray]:
    capture, frames = cv2.VideoCapture(str(path)), []
    while len(frames) < 120 and (read := capture.read())[0]:
        frames.append(cv2.cvtColor(read[1], cv2.COLOR_BGR2RGB))
    return frames


def _of_clip(random: Random, frames: list[np.ndarray], length: int) -> np.ndarray:
    tall, wide = frames[0].shape[:2]
    scale = 1 if random.random() < 0.4 else random.uniform(0.8, tall / 200)
    height, width = round(scale * HEIGHT), round(scale * WIDTH)
    box = Box(int(random.integers(wide - width)), int(random.integers(tall - height)), width, height)
    step = int(random.integers(1, min(4, len(frames) // length) + 1))
    first = int(random.integers(len(frames) - step * (length - 1)))
    parts = (frame[box.slices] for frame in frames[first::step][:length])
    return np.stack([cv2.resize(part, (WIDTH, HEIGHT), interpolation=cv2.INTER_AREA) for part in parts])


def _of_photo(random: Random, picture: np.ndarray, length: int) -> np.ndarray:
    """A camera that rests, trembles, pans or zooms."""
    far = 0 if random.random() < 0.3 else np.exp(random.uniform(0, 6))  # pixels
    way = far * random.normal(size=2) * (1, random.choice([0, 0.1, 1]))
    tremor = random.normal(size=(length, 2)).cumsum(0) * (random.choice([0, 0.2, 1]) if far else 0)
    scale, zoom = np.exp(random.uniform(-0.6, 0.6)), random.normal(0, 0.1) * (far > 10)
    middle, frames = random.uniform(0.15, 0.85, 2) * picture.shape[1::-1], []
    for part, shake in zip(np.linspace(0, 1, length) ** random.choice([1, 1, 3]) - 0.5, tremor):
        now = scale * (1 + zoom * part)
        move = np.column_stack([now * np.eye(2), (WIDTH / 2, HEIGHT / 2) - now * middle + part * way + shake])
        frames.append(cv2.warpAffine(picture, move, (WIDTH, HEIGHT), borderMode=cv2.BORDER_REFLECT))
    return np.stack(frames)


def _shot(random: Random, found: Sources, of_clips: float, length: int) -> np.ndarray:
    if random.random() < of_clips:
        return _of_clip(random, _clip(found.clips[random.integers(len(found.clips))]), length)
    path = found.photos[random.integers(len(found.photos))]
    return _of_photo(random, cv2.imread(str(path), cv2.IMREAD_COLOR_RGB), length)


def _clutter(frames: np.ndarray) -> float:
    """How strong the edges are that stay at their place, as those of marks do."""
    return float(cv2.Laplacian(frames[::3, ..., 1].mean(0), -1, ksize=3).std())


def background(random: Random, found: Sources, length: int, of_clips: float = 0.4) -> np.ndarray:
    """float32 (length, HEIGHT, WIDTH, 3) in [0, 1]: one shot or several; something may pass, the light may flicker."""
    shot = partial(_shot, random, found, of_clips)
    frames = max((shot(length) for _ in range(random.integers(1, 6))), key=_clutter)
    if random.random() < 0.15:
        for cut in np.unique(random.integers(length, size=random.integers(1, 6))):
            frames[cut:] = shot(length - cut)
    if random.random() < 0.15:
        places = np.linspace(*random.uniform(-0.3, 1.3, (2, 2)) * (WIDTH, HEIGHT), length)
        axes, angle = random.uniform(20, 140, 2).tolist(), random.uniform(0, 180)
        for frame, thing, place in zip(frames, shot(length), places.tolist()):
            cv2.copyTo(thing, cv2.ellipse(np.zeros((HEIGHT, WIDTH), np.uint8), (place, axes, angle), 1, -1), frame)
    if random.random() < 0.15:  # a plain wall of any colour, on which the faintest trace is seen
        soft, contrast = np.stack([cv2.blur(frame, (15, 15)) for frame in frames]), random.uniform(0, 0.7) ** 2
        frames = contrast * soft.astype(np.float32) + (1 - contrast) * 255 * random.random(3, np.float32)
    if random.random() < 0.05:
        frames[:] = frames[..., 1:2]
    gain = random.uniform(0.75, 1.3) * (1 + random.normal(0, 0.04, (length, 1, 1, 1)) * (random.random() < 0.12))
    lit = frames * (gain / 255).astype(np.float32) + np.float32(random.uniform(-0.06, 0.05))
    if random.random() < 0.3:
        lit += random.standard_normal((length, HEIGHT, WIDTH, 1), np.float32) * np.float32(random.uniform(0, 0.015))
    if random.random() < 0.06:  # a black bar
        lit[
            np.s_[:, : random.integers(HEIGHT)] if random.random() < 0.6 else np.s_[:, :, : random.integers(HEIGHT)]
        ] = 0
    return np.clip(lit, 0, 1, out=lit)


def encoded(frames: np.ndarray, crf: int) -> np.ndarray:
    """float32 in [0, 1]: what x264 leaves of frames uint8 (T, H, W, 3), read as in a run."""
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "clip.mp4"
        write_clip(path, frames, Fraction(25), crf, preset="faster")
        with open_reader(path) as reader:
            pts = np.arange(len(frames)) * int(1 / (25 * reader.info.time_base))
            return rgb_from_planes(reader.read(pts, 0, len(pts)), Box(0, 0, frames.shape[2], frames.shape[1]))


def examples(random: Random, found: Sources) -> np.ndarray:
    """What one file holds."""
    length, marked, truths = int(random.choice(LENGTHS)), [], []
    for _ in range(TOGETHER):
        frames, size = background(random, found, length), float(np.exp(random.uniform(*np.log(SIZES))))
        mark = random_mark(random, found.fonts, size, HEIGHT, WIDTH) * (random.random() > CLEAN)
        ringing = random.uniform(0, 0.6) * (random.random() < 0.2)  # of a clip that was scaled with its mark
        drawn = mark + np.float32(ringing) * (mark - cv2.GaussianBlur(mark, (0, 0), random.uniform(0.7, 1.3)))
        rest = np.repeat(255 * (1 - drawn[..., 3:]), 3, axis=2)
        marked.append(np.clip(frames * rest + (255 * drawn[..., :3] + 0.5), 0, 255).astype(np.uint8))
        truths.append(np.dstack([frames.mean(0), (frames @ LUMA).std(0), mark]))
    shown = np.split(encoded(np.concatenate(marked, axis=1), int(random.choice(QUALITIES))), TOGETHER, axis=1)
    return np.stack([np.dstack([statistics(one), truth]) for one, truth in zip(shown, truths)]).astype(np.float16)


def write_examples(examples: Callable[[Random, Sources], np.ndarray], usage: str) -> None:
    """The command line."""
    parser = argparse.ArgumentParser(description=usage, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--count", type=int, default=16000)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--held-out", action="store_true")
    options = parser.parse_args()
    found = sources(shared_folder(options.shared) / "data", options.held_out)
    found.clips[:] = [path for path in found.clips if path.stem != "running_car"]  # it has a mark of its own
    options.folder.mkdir(parents=True, exist_ok=True)
    random = np.random.default_rng(options.seed)
    for number in trange(options.count // TOGETHER, unit="clip"):
        np.save(options.folder / f"{options.seed}_{number:05d}.npy", examples(random, found))


if __name__ == "__main__":
    write_examples(examples, __doc__)
