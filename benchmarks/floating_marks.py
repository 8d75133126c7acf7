"""How well `--mask floating:BOX@TIME` finds marks that move over real clips; the fonts are those of `random_marks`.

    python benchmarks/floating_marks.py [--shared ../shared] [--motions bounces,jumps] [--seed 0] [CLIP ...]

The mark, its size and its speed are drawn by lot; so is the frame of its box, from the quarter in which it is clearest.
Prints for each motion `recall`, the share of the visibly changed pixels that is masked; `frames with a rest`; `size`,
of the masks relative to the mark; and `failed`, the cases with a recall below a half.
"""

import argparse
import tempfile
from collections import defaultdict
from collections.abc import Callable
from fractions import Fraction
from pathlib import Path
from typing import NamedTuple

import numpy as np
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import write_clip
from objects import GROUNDS, mean_row, table
from random_marks import Fonts, random_mark
from text_scenes import Random, sources
from tqdm import tqdm

import vidinpaint
from vidinpaint.detection.detection import draw
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import shifted

FRAMES, RATE, WIDTH, HEIGHT = 100, 25, 640, 360
VISIBLE, REST = 12, 0.1  # grey levels by which a pixel is changed; share of those in a frame that is a rest

Motion = Callable[[np.ndarray, np.ndarray, np.ndarray], np.ndarray]
"""motion(even, room, size): corners (copies, T, 2), from an even way (T, 2), the largest corner and the mark's size."""


def bounces(even: np.ndarray, room: np.ndarray, _: np.ndarray) -> np.ndarray:
    return (room - abs(even % (2 * room) - room))[None]


def scrolls(even: np.ndarray, _: np.ndarray, size: np.ndarray) -> np.ndarray:
    """Out at one side, and in at the other."""
    return np.column_stack([(even[:, 0] + size[0]) % (WIDTH + size[0]) - size[0], np.full(FRAMES, even[0, 1])])[None]


MOTIONS: dict[str, Motion] = {
    "bounces": bounces,
    "scrolls": scrolls,
    "curves": lambda even, room, _: (room / 2 * (1 + np.sin(4 * even / room)))[None],
    "jumps": lambda even, room, size: bounces(even + 170 * (np.arange(FRAMES) // 35)[:, None], room, size),
    "twice": lambda even, room, size: np.r_[bounces(even, room, size), bounces(even + room / 2, room, size)],
}


class Case(NamedTuple):
    """mask: as `--mask` takes it; covered, changed: bool (T, H, W), the pixels of the mark, and those that show it."""

    mask: str
    covered: np.ndarray
    changed: np.ndarray


def ground_of(clip: Path) -> np.ndarray:
    """uint8 (FRAMES, H, W, 3); a short clip runs forwards and backwards."""
    frames = load_clip(clip, FRAMES, WIDTH, HEIGHT)
    return frames[np.pad(np.arange(len(frames)), (0, FRAMES - len(frames)), "reflect")]


def write_case(clip: Path, ground: np.ndarray, motion: Motion, random: Random, fonts: Fonts) -> Case:
    mark = random_mark(random, fonts, random.uniform(14, 36), 240, 400)
    mark = mark[bounding_box(mark[..., 3] > 0.01).slices]
    size, angle = np.array(mark.shape[1::-1]), random.uniform(0, 2 * np.pi)
    room, speed = (WIDTH, HEIGHT) - size, np.exp(random.uniform(np.log(0.5), np.log(7)))
    even = random.uniform(0, room) + np.outer(range(FRAMES), speed * np.array([np.cos(angle), np.sin(angle)]))
    corners = motion(even, room, size)
    corners = corners.round() if random.random() < 0.5 else corners  # as FFmpeg's overlay places it
    marked, covered = ground.copy(), np.zeros(ground.shape[:3], bool)
    for copy in corners:
        for t, corner in enumerate(copy):
            layer = shifted(mark, -corner, (WIDTH, HEIGHT))
            marked[t] = np.rint(marked[t] * (1 - layer[..., 3:]) + 255 * layer[..., :3])
            covered[t] |= layer[..., 3] > 0.02
    write_clip(clip, marked, Fraction(RATE), 21)
    changed = np.abs(marked.astype(np.int16) - ground).max(3) > VISIBLE
    clutter = [
        np.abs(np.diff(frame.mean(2), axis=1, append=0))[where].sum() + where.sum() + 1
        for frame, where in zip(ground, covered)
    ]
    clearness = changed.sum((1, 2)) / clutter * ((corners[0] >= 0) & (corners[0] <= room)).all(1)
    t = random.choice(np.argsort(clearness)[-FRAMES // 4 :])
    (x, y), (width, height) = np.maximum(corners[0, t] - random.integers(2, 9, 2), 0), size + random.integers(9, 17, 2)
    return Case(f"floating:{x:.0f},{y:.0f},{width},{height}@{t / RATE}", covered, changed)


def figures(masks: np.ndarray, case: Case) -> dict[str, float]:
    shown, rest = case.changed.sum((1, 2)), (case.changed & ~masks).sum((1, 2))
    return {
        "recall, %": 100 - 100 * rest.sum() / shown.sum(),
        "frames with a rest, %": 100 * (rest > REST * shown)[shown > 0].mean(),
        "size": masks.sum() / case.covered.sum(),
        "failed, %": 100 * (2 * rest.sum() > shown.sum()),
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", type=Path, help="other grounds than the development clips")
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--motions", default=",".join(MOTIONS), help="names, joined by commas")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    shared, random, rows = shared_folder(options.shared), np.random.default_rng(options.seed), defaultdict(list)
    fonts, paths = sources(shared / "data", held_out=False).fonts, clip_paths(shared)
    for ground in map(ground_of, tqdm(options.clips or [paths[name] for name in GROUNDS], unit="clip")):
        for motion in options.motions.split(","):
            with tempfile.TemporaryDirectory() as folder:
                clip = Path(folder) / "clip.mp4"
                case = write_case(clip, ground, MOTIONS[motion], random, fonts)
                found = vidinpaint.detect(clip, what=case.mask).detections
                rows[motion].append(figures(draw(found, 0, *case.changed.shape), case))
    print(table({motion: mean_row(cases) for motion, cases in rows.items()}))


if __name__ == "__main__":
    main()
