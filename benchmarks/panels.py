"""How well score boards, captions and stickers are removed from a rough box: they are imposed on clips.

    python benchmarks/panels.py [--shared ../shared] [--clips camel,reef] [--seed 0]

Each clip gets two random panels: bars with upright, round or slanted ends, or ovals, with one or two lines of text, one
in three of them opaque. `psnr` is in dB over the box, and `distance` that of deep features; `object_removal` inpaints
all of the box. Writes benchmarks/results/panels.json and prints a table.
"""

import argparse
import json
import tempfile
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, clip_paths, load_clip, shared_folder
from imposed_marks import Imposed, letters_of
from marks import RESULTS, Row, table
from tqdm import tqdm

import vidinpaint
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance
from vidinpaint.marks.template import Template

FRAMES, WIDTH, HEIGHT = 32, 1280, 720
CLIPS = "schoolgirls,dogs_jump,pancake_lowbit,kitten_text,tennis_atp,stage_bilibili,baby_clideo,fire_text"
CLIPS += ",tennis,coffee,reef,street_static,soapbox,camel,cartoon_chase,cups"
LINES = "Round 3  12:40", "Olga Petrova", "Live from Porto", "Step 4: stir", "North 2 South 1", "@daily_notes"
COLOURS = (0, 0, 0), (0.08, 0.1, 0.2), (1, 1, 1), (0.55, 0.05, 0.1), (0.95, 0.8, 0.25), (0.05, 0.4, 0.4)
OUTLINES = "upright", "upright", "round", "slanted", "oval"
PIPELINES = {"watermark_removal": (), "object_removal": (BLIND,)}


def cover_of(outline: str, rows: int, columns: int) -> np.ndarray:
    """float32 (rows, columns), 0 to 1: a panel of one of `OUTLINES`."""
    y, x = (np.mgrid[: 4 * rows, : 4 * columns] + 0.5) / 4
    radius, start = rows / 4, (rows - y) / 4
    inside = {
        "upright": x > 0,
        "round": np.hypot(x - x.clip(radius, columns - radius), y - y.clip(radius, rows - radius)) < radius,
        "slanted": (start < x) & (x < start + columns - radius),
        "oval": np.hypot(2 * x / columns - 1, 2 * y / rows - 1) < 1,
    }[outline]
    return cv2.resize(inside.astype(np.float32), (columns, rows), interpolation=cv2.INTER_AREA)


def random_panel(random: np.random.Generator, outline: str, opacity: float) -> Template:
    """Of HEIGHT x WIDTH pixels, with opaque text."""
    size, weight = int(random.integers(20, 36)), int(random.integers(400, 800))
    lines = [letters_of(line, size, weight) for line in random.choice(LINES, random.integers(1, 3))]
    margin = int(size * (1.1 if outline == "oval" else random.uniform(0.4, 0.8)))
    rows, columns = len(lines) * (size + 4) + 2 * margin, max(line.shape[1] for line in lines) + 4 * margin
    top, left = random.integers(20, HEIGHT - rows - 20), random.integers(20, WIDTH - columns - 20)
    panel, text = np.zeros((2, HEIGHT, WIDTH, 1), np.float32)
    panel[top : top + rows, left : left + columns, 0] = opacity * cover_of(outline, rows, columns)
    for number, line in enumerate(lines):
        y, x = top + margin + number * (size + 4), left + 2 * margin
        text[y : y + len(line), x : x + line.shape[1], 0] = line
    colour = np.array(COLOURS[random.integers(len(COLOURS))], np.float32)
    alpha, light = text + (1 - text) * panel, text * (colour.mean() < 0.5) + (1 - text) * panel * colour
    return Template(alpha[..., 0], light / np.maximum(alpha, 1e-6), 0 * alpha[..., 0])


def measure(case: Imposed, folder: Path) -> Row:
    """The figures of one case; files are written to a folder."""
    case.write(folder / "clip.mp4")
    x, y, width, height = map(int, case.rough_box.split(","))
    box, features = np.zeros((HEIGHT, WIDTH), bool), DeepFeatureDistance()
    box[y : y + height, x : x + width] = True
    row: Row = {}
    for name, settings in PIPELINES.items():
        output = folder / f"{name}.mkv"
        vidinpaint.inpaint(folder / "clip.mp4", case.rough_box, output, codec="ffv1", pipeline=name, settings=settings)
        result = load_clip(output, FRAMES, 0, 0)
        error = np.mean((result[:, box].astype(np.float32) - case.truth[:, box]) ** 2)
        distances = [features.distance(result[t], case.truth[t], box) for t in range(2, FRAMES, 7)]
        row |= {f"{name} psnr": float(10 * np.log10(255**2 / error)), f"{name} distance": float(np.mean(distances))}
    return row


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default=CLIPS)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--result", default="panels.json", help="name of the file in results")
    options = parser.parse_args()
    clips, random = clip_paths(shared_folder(options.shared)), np.random.default_rng(options.seed)
    rows: list[Row] = []
    for name in tqdm(options.clips.split(","), unit="clip"):
        truth = load_clip(clips[name], FRAMES, WIDTH, HEIGHT)
        for _ in range(2):
            outline = OUTLINES[len(rows) % len(OUTLINES)]
            opacity = round(random.uniform(0.3, 0.9), 2) if len(rows) % 3 else 1.0
            with tempfile.TemporaryDirectory() as folder:
                figures = measure(Imposed(truth, random_panel(random, outline, opacity)), Path(folder))
            rows.append({"clip": name, "outline": outline, "opacity": opacity, **figures})
            (RESULTS / options.result).write_text(json.dumps(rows, indent=2) + "\n")
    print(table(rows))


if __name__ == "__main__":
    main()
