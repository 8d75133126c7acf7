"""`--mask text` in films of many short shots: whether every subtitle is masked, and nothing else.

    python benchmarks/edited_films.py [--shared ../shared] [--films 16] [--seed 0] [CLIP ...]

Shots are parts of clips that may have signs, but no text laid over them. Half of the subtitles are one word. They are
drawn by libass, as in `animated_captions.py`. A subtitle counts as masked if no frame has any of it left; a false find
is something that meets no subtitle.
"""

import argparse
import random
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from animated_captions import HEAD, LEFT, RATE, SENTENCES, write_case
from cases import clip_paths, load_clip, shared_folder
from tqdm import tqdm

import vidinpaint
from vidinpaint.detection.detection import draw

CLIPS = (
    "coffee", "cups", "running_car", "tennis", "schoolgirls", "breakdance", "camel", "car_roundabout", "coast_drone",
    "dogs_jump", "drift_straight", "kite_surf", "old_street", "reef", "soapbox", "street_static",
)  # fmt: skip
SHOTS, SIZES = 10, ((640, 360), (854, 480), (854, 356), (640, 480))
WORDS = "No.", "Yes.", "Oh.", "I...", "OK.", "Hi!", "Why?", "Hm?", "Go!", "Me?", "So...", "Ah!", "Да.", "Sí.", "5?"


class Cue(NamedTuple):
    start: int
    stop: int
    text: str


def shot(clip: Path, width: int, height: int, lot: random.Random) -> np.ndarray:
    """uint8 (T, height, width, 3): 20 to 60 frames, of which a part may be enlarged."""
    frames = load_clip(clip, 70, 0, 0)
    length = min(len(frames), lot.randint(20, 60))
    scale = lot.choice([1, 1, 1.3, 1.8]) * max(width / frames.shape[2], height / frames.shape[1])
    size = max(width, round(scale * frames.shape[2])), max(height, round(scale * frames.shape[1]))
    start, x, y = (lot.randint(0, room) for room in (len(frames) - length, size[0] - width, size[1] - height))
    scaled = (cv2.resize(frame, size, interpolation=cv2.INTER_AREA) for frame in frames[start : start + length])
    return np.stack([frame[y : y + height, x : x + width] for frame in scaled])


def cues(frames: int, lot: random.Random) -> Iterator[Cue]:
    start = 8
    while start + 50 < frames:
        text, length = lot.choice([(lot.choice(WORDS), lot.randint(15, 32)), (lot.choice(SENTENCES), 45)])
        yield Cue(start, start + length, text)
        start += length + lot.choice([0, 2, 2, 12, 22])


def script(lines: list[Cue], width: int, height: int, lot: random.Random) -> str:
    font, outline = lot.choice(["DejaVu Sans", "Liberation Sans", "Liberation Serif"]), lot.choice([0, 1, 1.5, 2])
    size = round(lot.uniform(0.042, 0.08) * height)
    text = HEAD.format(width=width, height=height, font=font, size=size, outline=outline, shadow=1.5 * (not outline))
    tags = rf"{{\b0\pos({width / 2},{0.9 * height})}}"
    for line in lines:
        start, stop = ((frame - 0.5) / RATE for frame in line[:2])
        text += f"Dialogue: 0,0:00:{start:05.2f},0:00:{stop:05.2f},letters,{tags}{line.text}\n"
    return text


def counts(clip: Path, lines: list[Cue], text: np.ndarray) -> Counter[str]:
    """text: bool (T, H, W), the pixels of the subtitles."""
    found, told = vidinpaint.detect(clip, what="text").detections, Counter(frames=len(text))
    is_left = (text & ~draw(found, 0, *text.shape)).sum((1, 2)) > LEFT * text.sum((1, 2))
    for line in lines:
        kind = "words" if line.text in WORDS else "sentences"
        told.update({kind: 1, f"{kind} masked": int(not is_left[line.start : line.stop].any())})
    for one in found:
        told["false finds"] += int(not (draw([one], *one.frames(), *text.shape[1:]) & text[one.start : one.stop]).any())
    return told


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", type=Path, help="more clips than the development clips")
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--films", type=int, default=16)
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    paths, total = clip_paths(shared_folder(options.shared)), Counter[str]()
    for number in tqdm(range(options.films), unit="film"):
        lot = random.Random(f"{options.seed} {number}")
        size, clips = lot.choice(SIZES), lot.sample([*(paths[name] for name in CLIPS), *options.clips], SHOTS)
        film = np.concatenate([shot(clip, *size, lot) for clip in clips])
        lines = list(cues(len(film), lot))
        with tempfile.TemporaryDirectory() as folder:
            clip = Path(folder) / "film.mp4"
            total.update(counts(clip, lines, write_case(clip, film, script(lines, *size, lot))))
    for name, count in sorted(total.items()):
        print(f"{name}: {count}")


if __name__ == "__main__":
    main()
