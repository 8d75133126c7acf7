"""Removal of text, grids and scratches with drawn masks; the truth is known.

    python benchmarks/drawn_lines.py [--shared ../shared] [--lines 360] [--seed 0] [CLIP ...]

Lines are burnt into real clips, which are then compressed. Tight masks hold what is over half opaque, without the dark
outline of letters; whole masks hold all that was drawn. Prints the means of the figures of `objects.py` in and around
the lines, and by how much OpenCV's Telea on each frame, with masks that are whole and a pixel wider, is behind.
"""

import argparse
from collections import defaultdict
from collections.abc import Callable
from pathlib import Path

import cv2
import numpy as np
from cases import HEIGHT, WIDTH, clip_paths, load_clip, shared_folder
from objects import GROUNDS, Scene, figures, mean_row, table
from peers import opencv
from tqdm import tqdm
from variations import compressed

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.numerics.morphology import dilate

FRAMES = 16
CANVAS = 720, 1296  # all lengths are in its pixels
AROUND = 8  # pixels of the clip around the lines that are measured, too
TEXT = "Storm warning for the northern coast, ferries stay in port until Monday; more at example.org/news"


def write(canvas: np.ndarray, text: str, x: float, y: float, width: int) -> None:
    cv2.putText(canvas, text, (round(x), round(y)), cv2.FONT_HERSHEY_SIMPLEX, 1.6, 255, width, cv2.LINE_AA)


def subtitle(canvas: np.ndarray, t: int, width: int) -> None:
    for row in range(2):
        write(canvas, TEXT[30 * row :][:30], 280, 540 + 64 * row, width)


def ticker(canvas: np.ndarray, t: int, width: int) -> None:
    write(canvas, TEXT, 100 - 7.3 * t, 480, width)


def closing_credits(canvas: np.ndarray, t: int, width: int) -> None:
    for row in range(4):
        write(canvas, TEXT[22 * row :][:22], 360, 260 + 100 * row - 4.4 * t, width)


def grid(canvas: np.ndarray, t: int, width: int) -> None:
    for x in range(-CANVAS[0], CANVAS[1], 300):
        cv2.line(canvas, (x, 0), (x + CANVAS[0], CANVAS[0]), 255, width, cv2.LINE_AA)
        cv2.line(canvas, (x + CANVAS[0], 0), (x, CANVAS[0]), 255, width, cv2.LINE_AA)


def scratches(canvas: np.ndarray, t: int, width: int) -> None:
    for top, bottom in np.random.default_rng(t).normal([[300], [560], [940]], 4, (3, 2)).astype(int).tolist():
        cv2.line(canvas, (top, 0), (bottom, CANVAS[0]), 255, width, cv2.LINE_AA)


Draw = Callable[[np.ndarray, int, int], None]
TEXTS, LINES = (subtitle, ticker, closing_credits), (grid, scratches)


def burnt_in(ground: np.ndarray, draw: Draw, random: np.random.Generator) -> tuple[np.ndarray, dict[str, np.ndarray]]:
    """Frames uint8 (T, H, W, 3) with white lines, and their masks bool (T, H, W) by kind."""
    width, outline = int(random.integers(3, 6)), int(random.choice([0, 2, 3, 4])) * (draw in TEXTS)
    white = np.zeros((len(ground), *CANVAS), np.uint8)
    for t, canvas in enumerate(white):
        draw(canvas, t, width)
    black = np.where(dilate(white > 127, outline), 255, white)
    white, black = (
        np.stack([cv2.resize(one, ground.shape[2:0:-1], interpolation=cv2.INTER_AREA) for one in each]) / 255
        for each in (white, black)
    )
    given = ground * (1 - black[..., None]) + 255 * white[..., None]
    return compressed(np.rint(given).astype(np.uint8)), {"tight": white > 0.5, "whole": black > 0.05}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", type=Path, help="other grounds than the development clips")
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--lines", type=int, default=360)
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    paths, rows, telea = clip_paths(shared_folder(options.shared)), defaultdict(list), opencv(cv2.INPAINT_TELEA)
    for seed, clip in enumerate(tqdm(options.clips or [paths[name] for name in GROUNDS], unit="clip"), options.seed):
        truth = load_clip(clip, FRAMES, options.lines * WIDTH // HEIGHT, options.lines)
        random = np.random.default_rng(seed)
        for draw in (*TEXTS, *LINES):
            given, masks = burnt_in(truth, draw, random)
            around = dilate(masks["whole"], AROUND)
            peer = evaluate(np.stack([*map(telea, given, dilate(masks["whole"], 1))]), truth, around).psnr_masked
            for kind, mask in masks.items():
                result = vidinpaint.inpaint(given, mask[0] if (mask == mask[0]).all() else mask)
                row = figures(result, truth, Scene(given, mask, around))
                row = {name: row[name] for name in ("PSNR, dB", "feature distance")}
                row["ahead of Telea, dB"] = evaluate(result, truth, around).psnr_masked - peer
                rows[f"{draw.__name__.replace('_', ' ')}, {kind}"].append(row)
    print(table({kind: mean_row(cases) for kind, cases in rows.items()}))


if __name__ == "__main__":
    main()
