"""Split screens, inpainted pane by pane and as one picture.

    python benchmarks/split_screens.py [--shared ../shared] [--videos FILE ...] [--sheets FOLDER]

Two clips stand side by side or one above the other, in H.264 of 432 x 240: with a sharp seam, a blurred one, or a line
between them. A box or a caption lies across the divider, or a box beside it. Prints a Markdown table.
"""

import argparse
from itertools import cycle, product
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, HEIGHT, WIDTH, clip_paths, load_clip, shared_folder
from contact_sheet import contact_sheet
from objects import table
from tqdm import tqdm
from variations import compressed

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance

CLIPS = (
    "soapbox", "car_roundabout", "reef", "kitten_pattern", "street_static", "tennis", "coast_drone", "baby_clideo",
    "camel", "stage_bilibili", "running_car", "pancake_lowbit",
)  # fmt: skip
FRAMES = 24
LAYOUTS = tuple(product(("sharp", "line", "blurred"), ("side by side", "stacked")))


def split_screen(one: np.ndarray, other: np.ndarray, seam: str, layout: str) -> np.ndarray:
    """uint8 (T, HEIGHT, WIDTH, 3): the middle halves of two clips of that shape."""
    axis = 1 if layout == "stacked" else 2
    middle = one.shape[axis] // 2
    frames = np.concatenate([each.take(np.arange(middle) + middle // 2, axis) for each in (one, other)], axis)
    lines = np.moveaxis(frames, axis, 0)
    if seam == "line":
        lines[middle - 1 : middle + 2] = 255
    if seam == "blurred":
        lines[middle] = lines[middle - 1] // 2 + lines[middle] // 2
    return compressed(frames)


def imposed(kind: str, layout: str) -> np.ndarray:
    """bool (FRAMES, HEIGHT, WIDTH)."""
    mask = np.zeros((HEIGHT, WIDTH), np.uint8)
    if kind == "caption":
        cv2.putText(mask, "What is said here", (120, 126 if layout == "stacked" else 200), 0, 0.7, 1, 5)
    else:
        x, y = (170, 102) if kind == "box across" else (114, 74)
        mask[y : y + 36, x : x + 92] = 1
    return np.repeat(mask[None] > 0, FRAMES, 0)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--videos", nargs="+", type=Path, help="other clips, two for each split screen")
    parser.add_argument("--sheets", type=Path, help="a folder for contact sheets")
    options = parser.parse_args()
    paths, rows = options.videos or [clip_paths(shared_folder(options.shared))[name] for name in CLIPS], {}
    for one, other, (seam, layout) in tqdm(list(zip(paths[::2], paths[1::2], cycle(LAYOUTS))), unit="screen"):
        truth = split_screen(load_clip(one, FRAMES), load_clip(other, FRAMES), seam, layout)
        for kind in ("box across", "box beside", "caption"):
            masks, name = imposed(kind, layout), f"{kind}, {one.stem} and {other.stem} {layout}, {seam}"
            given, results, rows[name] = np.where(masks[..., None], np.uint8(128), truth), {}, {}
            for way, panes in (("whole", "false"), ("panes", "true")):
                results[way] = vidinpaint.inpaint(given, masks, settings=[BLIND, "mask.grow=0", f"plan.panes={panes}"])
                metrics = evaluate(results[way], truth, masks, [DeepFeatureDistance()])
                rows[name][f"{way}: PSNR, dB"] = metrics.psnr_masked or 0.0
                rows[name][f"{way}: feature distance"] = metrics.deep_feature_distance or 0.0
            if options.sheets:
                contact_sheet(options.sheets / f"{name}.png", results | {"truth": truth}, masks)
    print(table(rows))


if __name__ == "__main__":
    main()
