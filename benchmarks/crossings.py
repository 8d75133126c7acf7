"""Somebody passes behind what is removed: results without layers and with them, where the truth is known.

    python benchmarks/crossings.py [--shared ../shared] [--seed 0] [VIDEO ...]

A real object, cut out of a development clip, crosses each video, by default the grounds of `objects.py`. It passes
behind a box, and behind another object. Prints a Markdown table: PSNR in dB, deep feature distance and warping error
under the masks, and seconds.
"""

import argparse
import time
from pathlib import Path

import cv2
import numpy as np
from cases import HEIGHT, WIDTH, clip_paths, load_clip, load_masks, mask_folder, shared_folder
from objects import GROUNDS, OBJECTS, table
from quality import measure
from tqdm import tqdm

import vidinpaint
from vidinpaint.numerics.morphology import centre_of_mass, dilate

FRAMES = 48
GREY = 128  # of a box


def pasted(ground: np.ndarray, clip: Path, area: float, speed: float, rim: int) -> tuple[np.ndarray, np.ndarray]:
    """Frames uint8 (T, H, W, 3) with the object of a clip, and its masks; half-way, it is in the middle.

    area   share of the frame; speed: pixels per frame; rim: pixels beyond its masks that come with it
    """
    pixels, masks = load_clip(clip, len(ground)), load_masks(mask_folder(clip), len(ground))
    times, scale = np.arange(len(masks)) - len(masks) / 2, min(1.0, np.sqrt(area / masks.mean()))
    centres = np.vander(times, 7) @ np.polyfit(times, [centre_of_mass(mask) for mask in masks], 6)
    frames = ground[: len(masks)].copy()
    for frame, picture, mask, centre, t in zip(frames, pixels, masks, centres, times):
        move = np.column_stack([scale * np.eye(2), (WIDTH / 2 + speed * t, HEIGHT / 2) - scale * centre])
        both = np.dstack([cv2.GaussianBlur(picture, (0, 0), 0.35 / scale), mask]).astype(np.float32)
        moved = cv2.warpAffine(both, move, (WIDTH, HEIGHT))
        mask[:] = moved[..., 3] > 0.5
        opacity = cv2.GaussianBlur(dilate(mask, rim).astype(np.float32), (0, 0), 0.7)[..., None]
        frame[:] = np.rint(frame + opacity * (moved[..., :3] - frame))
    return frames, masks


def boxed(truth: np.ndarray, across: int, down: int) -> tuple[np.ndarray, np.ndarray]:
    """The same with a box that reaches so many pixels from the middle."""
    masks = np.zeros(truth.shape[:3], bool)
    masks[:, HEIGHT // 2 - down : HEIGHT // 2 + down, WIDTH // 2 - across : WIDTH // 2 + across] = True
    return np.where(masks[..., None], np.uint8(GREY), truth), masks


def compared(given: np.ndarray, masks: np.ndarray, truth: np.ndarray) -> dict[str, float]:
    row = {}
    for name, on in (("without", "false"), ("with", "true")):
        start = time.perf_counter()
        result = vidinpaint.inpaint(given, masks, settings=[f"layers.on={on}"])
        figures = {"seconds": time.perf_counter() - start} | measure(result, truth[: len(masks)], masks)
        row |= {f"{key} {name}": float(figures[key]) for key in ("psnr", "deep", "warp_error_ratio", "seconds")}
    return dict(sorted(row.items(), reverse=True))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("videos", nargs="*", type=Path)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    paths, random, rows = clip_paths(shared_folder(options.shared)), np.random.default_rng(options.seed), {}
    for video in tqdm(options.videos or [paths[name] for name in GROUNDS], unit="video"):
        (passing, removed), way = random.choice(OBJECTS, 2, replace=False), random.choice((-1, 1))
        area, speed, other_speed = random.uniform((0.01, 3, 0), (0.04, 10, 4))
        truth, _ = pasted(load_clip(video, FRAMES), paths[passing], area, way * speed, rim=0)
        cases = {
            "a box": boxed(truth, *random.integers(25, 45, 2)),
            removed: pasted(truth, paths[removed], 0.04, -way * other_speed, rim=1),
        }
        rows |= {f"{passing} behind {name} over {video.stem}": compared(*case, truth) for name, case in cases.items()}
    print(table(rows))


if __name__ == "__main__":
    main()
