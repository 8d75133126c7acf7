"""Errors of the search for shots in real clips, framed and timed as those of users are.

    python benchmarks/shots.py [--shared ../shared] [--videos FOLDER]

A piece of a clip without a cut should have no boundary. Two pieces of different clips, joined by a cut or a dissolve,
should have one there. `--videos` takes other clips than those for development; each must be a single shot.
"""

import argparse
from collections.abc import Callable, Iterator
from pathlib import Path

import cv2
import numpy as np
from cases import clip_paths, load_clip, shared_folder
from tqdm import tqdm

from vidinpaint.planning.shots import find_shots
from vidinpaint.video.arrays.reader import ArrayReader

WIDTH, HEIGHT, FRAMES = 320, 180, 150
FIRST_SHOT = {"onepiece_sub": 69, "ui_screen": 14}  # frames, of development clips with a cut among their first FRAMES
PARTNERS = 4  # clips that each is joined to
DISSOLVE = 12  # frames


def _in_frame(frames: np.ndarray) -> np.ndarray:
    """Upright, with a title above and below, as on social media."""
    page = np.full((WIDTH, HEIGHT, 3), 16, np.uint8)
    for row in (50, 80, 260):
        cv2.putText(page, "Wait for the end", (8, row), cv2.FONT_HERSHEY_SIMPLEX, 0.6, (235, 235, 235), 2)
    framed = np.repeat(page[None], len(frames), axis=0)
    framed[:, 110:211] = [cv2.resize(frame, (HEIGHT, 101), interpolation=cv2.INTER_AREA) for frame in frames]
    return framed


def _subtitled(frames: np.ndarray) -> np.ndarray:
    frames = frames.copy()
    for frame in frames:
        for row in (145, 168):
            cv2.putText(frame, "This line outlasts the cut", (40, row), cv2.FONT_HERSHEY_SIMPLEX, 0.6, (255,) * 3, 2)
    return frames


FRAMINGS: dict[str, Callable[[np.ndarray], np.ndarray]] = {
    "as they are": lambda frames: frames,
    "upright": lambda frames: frames[:, :, 110:211],
    "square": lambda frames: frames[:, :, 70:250],
    "twice as close": lambda frames: frames[:, 45:135, 80:240],
    "dark": lambda frames: frames // 5,
    "bars at the sides": lambda frames: np.pad(frames[:, :, 110:211], ((0, 0), (0, 0), (110, 109), (0, 0))),
    "bars above and below": lambda frames: np.pad(frames[:, 23:157], ((0, 0), (23, 23), (0, 0), (0, 0))),
    "subtitles": _subtitled,
    "titles around": _in_frame,
}


def with_passer_by(frames: np.ndarray, other: np.ndarray, speed: int) -> np.ndarray:
    """Something as tall as the picture and half as wide, cut from another clip, crosses at `speed` pixels a frame."""
    frames = frames.copy()
    for t, frame in enumerate(frames):
        x, shape = WIDTH // 2 + (t - len(frames) // 2) * speed, np.zeros(frame.shape[:2], np.uint8)
        inside = cv2.ellipse(shape, (x, HEIGHT * 2 // 3), (HEIGHT // 4, HEIGHT * 2 // 3), 0, 0, 360, 1, -1) > 0
        frame[inside] = np.roll(other[t % len(other)], x, axis=1)[inside]
    return frames


def dissolved(one: np.ndarray, other: np.ndarray) -> np.ndarray:
    """Two pieces of one length, with a dissolve in the middle."""
    share = np.clip(0.5 + (np.arange(len(one)) - len(one) // 2) / DISSOLVE, 0, 1).astype(np.float32)
    return np.stack([cv2.addWeighted(a, 1 - float(s), b, float(s), 0) for a, b, s in zip(one, other, share)])


def cases(clips: list[np.ndarray]) -> Iterator[tuple[str, np.ndarray, int | None]]:
    """The kind, the frames, and by how many frames a boundary may miss their middle; None: there is none."""
    for index, clip in enumerate(clips):
        others = [clips[(index + step) % len(clips)] for step in range(1, PARTNERS + 1)]
        yield "one shot", clip, None
        yield "sped up", clip[::3], None
        yield "sped up", clip[::2].repeat(2, axis=0), None
        yield from (("passer-by", with_passer_by(clip[:40], others[0], speed), None) for speed in (12, 40))
        yield from (("cut", np.concatenate([clip[-8:], other[:8]]), 0) for other in others)
        if min(len(clip), len(others[0])) >= 30:
            yield "dissolve", dissolved(clip[-30:], others[0][:30]), DISSOLVE // 3


def is_wrong(frames: np.ndarray, tolerance: int | None) -> bool:
    found = [start for start, _ in find_shots(one.grey for one in ArrayReader(frames).scan())[1:]]
    return bool(found) if tolerance is None else all(abs(start - len(frames) // 2) > tolerance for start in found)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--videos", type=Path)
    options = parser.parse_args()
    paths = sorted(options.videos.iterdir() if options.videos else clip_paths(shared_folder(options.shared)).values())
    clips = [load_clip(path, FIRST_SHOT.get(path.stem, FRAMES), WIDTH, HEIGHT) for path in paths]
    errors: dict[str, list[list[bool]]] = {}
    for kind, frames, tolerance in tqdm(cases(clips), unit="case"):
        errors.setdefault(kind, []).append([is_wrong(framed(frames), tolerance) for framed in FRAMINGS.values()])
    print("| wrong |", " | ".join(f"{kind}, of {len(rows)}" for kind, rows in errors.items()), "|")
    print("|---" * (len(errors) + 1) + "|")
    for index, framing in enumerate(FRAMINGS):
        print(f"| {framing} |", " | ".join(str(sum(row[index] for row in rows)) for rows in errors.values()), "|")


if __name__ == "__main__":
    main()
