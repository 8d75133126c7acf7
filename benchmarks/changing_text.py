"""How well `watermark_removal` removes text that changes: it is imposed on clips that are their own truth.

    python benchmarks/changing_text.py [--shared ../shared] [--clips camel,reef]

A clock, a time code and subtitles are each removed from a rough box (`box`), and without a mask (`found`). `psnr` is
in dB, over the text and 3 pixels around it. `left` counts the pixels of the worst frame that still have the colour of
the text, and should not; a digit has about 100. Writes benchmarks/results/changing_text.json and prints a table.
"""

import argparse
import json
import tempfile
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import letters_of, write_clip
from marks import RESULTS, Row, table
from tqdm import tqdm

import vidinpaint
from vidinpaint.numerics.morphology import bounding_box, dilate

FRAMES, WIDTH, HEIGHT = 48, 854, 480
TEXTS = {
    "clock": [f"Cam 2  21:07:{38 + t // 16}" for t in range(FRAMES)],
    "time code": [f"01:03:1{t // 25}:{t % 25:02}" for t in range(FRAMES)],
    "subtitles": ["Nobody told me about it"] * 36 + ["Then ask your brother"] * 12,
}
COLOURS = (255, 255, 255), (250, 220, 60)
ROUGH = 8  # pixels between the text and its box
NEAR, FAR = 40, 80  # levels from the colour of the text: of a pixel that is left, and of its truth


def covers(kind: str, size: int) -> np.ndarray:
    """float32 (T, H, W), 0 to 1: the letters; subtitles at the bottom, all else in the upper left corner."""
    result = np.zeros((FRAMES, HEIGHT, WIDTH), np.float32)
    for cover, text in zip(result, TEXTS[kind]):
        letters = letters_of(text, size, 500)
        top, left = (HEIGHT - 60, (WIDTH - letters.shape[1]) // 2) if kind == "subtitles" else (28, 36)
        cover[top : top + letters.shape[0], left : left + letters.shape[1]] = letters
    return result


def measure(truth: np.ndarray, cover: np.ndarray, colour: tuple[int, ...], outlined: bool, folder: Path) -> Row:
    """The figures of one case; files are written to a folder."""
    hidden = np.stack([cv2.dilate(one, np.ones((3, 3), np.uint8)) for one in cover]) if outlined else cover
    frames = (np.rint(one * (1 - a[..., None]) + c[..., None] * colour) for one, a, c in zip(truth, hidden, cover))
    write_clip(folder / "clip.mp4", (frame.astype(np.uint8) for frame in frames), Fraction(25), 20)
    around = dilate(np.asarray(hidden.any(0)), 3)
    box = bounding_box(dilate(around, ROUGH - 3))
    assert box is not None
    row: Row = {}
    for name, mask in (("box", f"{box.x},{box.y},{box.width},{box.height}"), ("found", None)):
        output = folder / f"{name}.mkv"
        vidinpaint.inpaint(folder / "clip.mp4", mask, output, codec="ffv1", pipeline="watermark_removal")
        result, true = (one[:, around].astype(np.float32) for one in (load_clip(output, FRAMES, 0, 0), truth))
        left = (np.abs(result - colour).max(-1) < NEAR) & (np.abs(true - colour).max(-1) > FAR)
        row[f"{name} psnr"] = float(10 * np.log10(255**2 / np.mean((result - true) ** 2)))
        row[f"{name} left"] = int((left & (cover[:, around] > 0.5)).sum(1).max())
    return row


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default="tennis,coffee,car_roundabout,coast_drone,street_static,drift_straight")
    parser.add_argument("--result", default="changing_text.json", help="name of the file in results")
    options = parser.parse_args()
    clips = clip_paths(shared_folder(options.shared))
    rows: list[Row] = []
    for number, name in enumerate(tqdm(options.clips.split(","), unit="clip")):
        truth = load_clip(clips[name], FRAMES, WIDTH, HEIGHT)
        for turn, kind in enumerate(TEXTS, number):
            with tempfile.TemporaryDirectory() as folder:
                cover = covers(kind, 17 + 4 * (turn % 3))
                figures = measure(truth, cover, COLOURS[turn // 2 % 2], turn % 2 == 1, Path(folder))
            rows.append({"clip": name, "text": kind, **figures})
            (RESULTS / options.result).write_text(json.dumps(rows, indent=2) + "\n")
    print(table(rows))


if __name__ == "__main__":
    main()
