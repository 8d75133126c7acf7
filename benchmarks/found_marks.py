"""`watermark_removal` without a mask: whether marks of common layouts are found and removed, end to end.

    python benchmarks/found_marks.py [--shared ../shared] [--layouts tiles,short] [--seed 0] [--keep FOLDER] [CLIP ...]

A clip is a name of the development clips or a file; it must have no marks or text of its own. Each case prints the
PSNR in the mark, the part of its contrast that is left, and how many pixels were changed far from it. A mark counts as
removed if less than a fifth of it is left; over fine texture, compression alone makes that figure up to .1.
"""

import argparse
import tempfile
from collections.abc import Callable
from pathlib import Path

import cv2
import numpy as np
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import Imposed
from tqdm import tqdm

import vidinpaint
from vidinpaint.marks.template import Template
from vidinpaint.numerics.morphology import bounding_box, dilate

CLIPS = "street_static", "old_street", "pancake_lowbit", "kitten_pattern", "cartoon_chase", "breakdance"
FRAMES, REMOVED = 40, 0.2
FAR, CHANGED = 8, 8  # pixels from the mark, and levels of a pixel that has changed
WORDS = "PREVIEW", "clipmarket", "NOT FOR USE", "(c) Ida Lund", "sample video", "framebank"

Random = np.random.Generator
Layout = Callable[[Random, int, int], np.ndarray]
"""layout(random, height, width): float32 (height, width), which part of each pixel the letters cover."""


def word(random: Random, text: str, size: float) -> np.ndarray:
    page = np.zeros((round(2 * size), round(size * (len(text) + 2))), np.uint8)
    font, weight = cv2.FontFace(str(random.choice(["sans", "italic"]))), int(random.integers(400, 850))
    cv2.putText(page, text, (round(size / 2), round(1.4 * size)), (255, 255, 255), font, round(size), weight)
    return page[bounding_box(page > 0).slices] / np.float32(255)


def placed(letters: np.ndarray, height: int, width: int, across: float, down: float, turn: float = 0) -> np.ndarray:
    """across, down: 0 to 1, from one edge of the frame to the other; turn: degrees."""
    size = np.array(letters.shape[::-1])
    move = cv2.getRotationMatrix2D(size / 2, turn, 1)
    move[:, 2] += ((width, height) - size) * (across, down)
    return cv2.warpAffine(letters, move, (width, height))


def near_an_edge(random: Random, most: float) -> float:
    return abs(random.integers(2) - random.uniform(0.3 * most, most))


def short(random: Random, height: int, width: int) -> np.ndarray:
    letters = word(random, str(random.choice(["SVX", "K12", "ON3"])), random.uniform(0.07, 0.12) * min(height, width))
    return placed(letters, height, width, near_an_edge(random, 0.08), near_an_edge(random, 0.1))


def side(random: Random, height: int, width: int) -> np.ndarray:
    letters = word(random, "@ida.outdoors", random.uniform(0.04, 0.06) * min(height, width))
    return placed(letters, height, width, near_an_edge(random, 0.06), random.uniform(0.3, 0.7))


def middle(random: Random, height: int, width: int, turn: float = 0) -> np.ndarray:
    letters = word(random, str(random.choice(WORDS)), random.uniform(0.09, 0.14) * min(height, width))
    return placed(letters, height, width, 0.5, 0.5, turn)


def tilted(random: Random, height: int, width: int) -> np.ndarray:
    return middle(random, height, width, random.uniform(15, 40))


def tiles(random: Random, height: int, width: int, spacing: tuple[float, float] = (1.4, 2.2)) -> np.ndarray:
    """Rows of a word, every second one offset by half; spacing: of the words in a row, in their lengths."""
    size = random.uniform(0.04, 0.08) * min(height, width)
    letters, apart = word(random, str(random.choice(WORDS)), size), random.uniform(*spacing)
    cell = placed(letters, round(2.4 * apart * size), round(apart * letters.shape[1]), 0.5, 0.5)
    pair = np.vstack([cell, np.roll(cell, cell.shape[1] // 2, 1)])
    move = cv2.getRotationMatrix2D(random.uniform(0, 100, 2), random.choice([0, 20, 30, 45]), 1)
    return cv2.warpAffine(pair, move, (width, height), borderMode=cv2.BORDER_WRAP)


def dense_tiles(random: Random, height: int, width: int) -> np.ndarray:
    return tiles(random, height, width, (1.08, 1.25))


def grid(random: Random, height: int, width: int) -> np.ndarray:
    """Thin lines that cross, with a word in each mesh."""
    size = random.uniform(0.04, 0.06) * min(height, width)
    letters = word(random, str(random.choice(WORDS)), size)
    length = 2 * round(random.uniform(0.7, 0.9) * letters.shape[1])
    mesh = length // 2 * np.array([[0, 1], [1, 0], [2, 1], [1, 2]])
    lines = cv2.polylines(np.zeros((length, length), np.uint8), [mesh], True, 255, 1 + int(size / 30), cv2.LINE_AA)
    cell = np.maximum(lines / np.float32(255), placed(letters, length, length, 0.5, 0.5))
    move = np.column_stack([np.eye(2), random.uniform(0, length, 2)])
    return cv2.warpAffine(cell, move, (width, height), borderMode=cv2.BORDER_WRAP)


LAYOUTS: dict[str, Layout] = {one.__name__: one for one in (short, side, middle, tilted, tiles, dense_tiles, grid)}


def mark(name: str, random: Random, height: int, width: int) -> Template:
    """White letters, a third of them with a shadow; those at the edges are dense or opaque."""
    letters = LAYOUTS[name](random, height, width)
    shadow = 0.8 * (random.random() < 1 / 3) * np.roll(cv2.GaussianBlur(letters, (0, 0), 0.8), (2, 2), (0, 1))
    cover = letters + shadow * (1 - letters)
    opacity = min(1, random.uniform(0.7, 1.3)) if name in ("short", "side") else random.uniform(0.25, 0.55)
    colour = np.dstack([letters / np.maximum(cover, 1e-6)] * 3).astype(np.float32)
    return Template((opacity * cover).astype(np.float32), colour, np.zeros_like(letters))


def measure(case: Imposed, clip: Path) -> tuple[float, float, float]:
    """PSNR in dB, the part of the mark that is left, and changed pixels of a frame far from it."""
    result = clip.with_suffix(".mkv")
    case.write(clip)
    vidinpaint.inpaint(clip, None, result, pipeline="watermark_removal", codec="ffv1", overwrite=True)
    before, after = (load_clip(path, FRAMES, 0, 0) for path in (clip, result))
    effect, error = (one[:, case.mask].astype(np.float32) - case.truth[:, case.mask] for one in (before, after))
    changed = (cv2.absdiff(before, after).max(3) > CHANGED) & ~dilate(case.mask, FAR)
    psnr = 10 * np.log10(255**2 / np.square(error).mean())
    return float(psnr), float((effect * error).sum() / np.square(effect).sum()), float(changed.sum() / len(changed))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", default=CLIPS)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--layouts", default=",".join(LAYOUTS))
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--keep", type=Path, help="a folder for the clips and the results")
    options = parser.parse_args()
    known, rows = clip_paths(shared_folder(options.shared)), {name: [] for name in options.layouts.split(",")}
    with tempfile.TemporaryDirectory() as temporary:
        for number, name in enumerate(tqdm(options.clips, unit="clip")):
            truth = load_clip(known.get(name, Path(name)), FRAMES, 0, 0)
            for layout, results in rows.items():
                random = np.random.default_rng([options.seed, number, list(LAYOUTS).index(layout)])
                clip = (options.keep or Path(temporary)) / f"{Path(name).stem}-{layout}.mp4"
                results.append(measure(Imposed(truth, mark(layout, random, *truth.shape[1:3])), clip))
                tqdm.write("{}: {:.1f} dB, {:.2f} left, {:.0f} pixels beside".format(clip.stem, *results[-1]))
    print("| layout | removed | PSNR | pixels changed beside it |\n|---|---|---|---|")
    for layout, results in rows.items():
        psnr, left, beside = np.transpose(results)
        print(f"| {layout} | {(left < REMOVED).sum()} of {len(left)} | {psnr.mean():.1f} | {beside.mean():.0f} |")


if __name__ == "__main__":
    main()
