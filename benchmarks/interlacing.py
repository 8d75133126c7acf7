"""Interlaced clips, inpainted field by field and as whole frames.

    python benchmarks/interlacing.py [--shared ../shared] [--videos FILE ...]

No development clip is interlaced, so the fields of a frame are taken from two consecutive pictures; that doubles the
motion in a frame. The hole is painted grey. PSNR is that of the frames, the feature distance that of pictures of the
second fields. Writes benchmarks/results/interlacing.json and prints a Markdown table.
"""

import argparse
import json
from itertools import product
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, clip_paths, load_clip, masks_of, shared_folder
from objects import mean_row, table
from tqdm import tqdm

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance

RESULTS = Path(__file__).parent / "results" / "interlacing.json"
CLIPS = (
    "soapbox", "car_roundabout", "camel", "breakdance", "reef", "street_static", "kitten_pattern", "coast_drone",
    "stage_bilibili", "running_car", "tennis", "pancake_lowbit",
)  # fmt: skip
KINDS, FRAMES = ("logo", "box"), 30
AGAINST_TWITTER = np.array([[1], [6], [1]]) / 8  # the filter with which cameras soften their rows


def interlaced(pictures: np.ndarray) -> np.ndarray:
    """uint8 (T, H, W, 3) of 2 T pictures; the top field comes first."""
    soft = np.stack([cv2.filter2D(one, -1, AGAINST_TWITTER) for one in pictures[: len(pictures) // 2 * 2]])
    frames = soft[0::2].copy()
    frames[:, 1::2] = soft[1::2, 1::2]
    return frames


def second_fields(frames: np.ndarray) -> np.ndarray:
    """Those of every third frame, at its size."""
    return np.stack([cv2.resize(frame[1::2], frame.shape[1::-1]) for frame in frames[::3]])


def figures(truth: np.ndarray, masks: np.ndarray) -> dict[str, float]:
    given, row = np.where(masks[..., None], np.uint8(128), truth), {}
    for name, by_fields in (("frames", "false"), ("fields", "true")):
        result = vidinpaint.inpaint(given, masks, settings=[BLIND, f"scan.fields={by_fields}"])
        features = evaluate(second_fields(result), second_fields(truth), masks[::3], [DeepFeatureDistance()])
        row[f"{name}: PSNR, dB"] = evaluate(result, truth, masks).psnr_masked or 0.0
        row[f"{name}: feature distance"] = features.deep_feature_distance or 0.0
    return row


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--videos", nargs="+", type=Path, help="other clips; their results are only printed")
    options = parser.parse_args()
    shared, rows = shared_folder(options.shared), {}
    paths = options.videos or [clip_paths(shared)[name] for name in CLIPS]
    for path, kind in tqdm(list(product(paths, KINDS)), unit="case"):
        truth = interlaced(load_clip(path, 2 * FRAMES))
        rows[f"{kind} in {path.stem}"] = figures(truth, masks_of(kind, shared, len(truth)))
    if not options.videos:
        RESULTS.write_text(json.dumps(rows | {"mean": mean_row([*rows.values()])}, indent=1) + "\n")
    print(table(rows))


if __name__ == "__main__":
    main()
