"""What the default synthesis of clips makes of single pictures, under boxes, ellipses and text.

    python benchmarks/synthesis.py [--shared ../shared] [--seed 0] [--method patchmatch]

The pictures are the held-out photos and two frames of each development clip; the networks of the synthesis have seen
none. Prints means in the masks. Detail is relative to that of the truth: the other two figures can be bought with blur.
"""

import argparse
from collections.abc import Iterator
from pathlib import Path

import cv2
import numpy as np
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import letters_of
from quality import detail
from tqdm import tqdm

from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance
from vidinpaint.numerics.morphology import dilate
from vidinpaint.stages.uses_inpainters import image_synthesis

FLOOR, FAINT = 1e-4, 0.3  # squared error, and detail in grey levels, that are as good as none


def pictures(shared: Path) -> Iterator[np.ndarray]:
    """uint8 (H, W, 3) RGB."""
    yield from (cv2.imread(str(path), cv2.IMREAD_COLOR_RGB) for path in sorted((shared / "data/photos/val").iterdir()))
    for path in clip_paths(shared).values():
        yield from (load_clip(path, 7)[-1], load_clip(path, 1, 0, 0)[0])


def shape(random: np.random.Generator) -> np.ndarray:
    kind = random.choice([cv2.MORPH_RECT, cv2.MORPH_ELLIPSE])
    return cv2.getStructuringElement(kind, random.integers(30, (170, 110)).tolist()) > 0


def text(random: np.random.Generator) -> np.ndarray:
    letters = letters_of("News 24", *random.integers((16, 400), (44, 800)).tolist()) > 0.1
    return dilate(np.pad(letters, 3), int(random.integers(1, 4)))


def measure(method: str, random: np.random.Generator, truth: np.ndarray, stamp: np.ndarray) -> tuple[float, ...]:
    """PSNR, deep feature distance and the logarithm of the detail, with the stamp as the mask at a random place."""
    room = np.subtract(truth.shape[:2], stamp.shape)
    before = random.integers(room)
    mask = np.pad(stamp, np.column_stack([before, room - before]))
    result = image_synthesis(method, {}, 1.0, True)(truth * ~mask[..., None] / np.float32(255), mask)
    error, result = np.square(result - truth / 255)[mask].mean(), np.rint(255 * result).astype(np.uint8)
    found, wanted = (detail(one[None], mask[None]) + FAINT for one in (result, truth))
    return -10 * np.log10(error + FLOOR), DeepFeatureDistance().distance(result, truth, mask), np.log(found / wanted)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--method", default="patchmatch", help="another inpainter, to compare it with the default")
    options = parser.parse_args()
    truths, random = list(pictures(shared_folder(options.shared))), np.random.default_rng(options.seed)
    print("| masks | PSNR, dB | feature distance | detail |\n|---|---|---|---|")
    for kind in (shape, text):
        pending = tqdm(truths, unit="picture", leave=False)
        rows = [measure(options.method, random, truth, kind(random)) for truth in pending]
        psnr, distance, fine = np.mean(rows, axis=0)
        print(f"| {kind.__name__} | {psnr:.2f} | {distance:.3f} | {np.exp(fine):.2f} |")


if __name__ == "__main__":
    main()
