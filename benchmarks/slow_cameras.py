"""Quality before a camera that moves slowly, as in a slide show or a slow push-in, without and with `flow.multi_step`.

    python benchmarks/slow_cameras.py [--shared ../shared] [--size 432x240] [--frames 100] [--seed 0] [--masks box]

The camera pans and zooms over a photo, at speeds from .05 to 1 pixel of 240 rows a frame; the clip gets noise, and is
compressed. Real objects, one with a shadow, are laid over it as in `objects.py`; they need 32 frames or more.
Prints a Markdown table, and writes a picture of each case to build/slow_cameras.
"""

import argparse
import tempfile
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, HEIGHT, WIDTH, clip_paths, load_clip, logo, scaled_masks, shared_folder
from contact_sheet import contact_sheet
from imposed_marks import write_clip
from objects import OBJECTS, Scene, scene
from quality import PICTURES, measure
from tqdm import tqdm

import vidinpaint

SPEEDS = 0.05, 0.1, 0.3, 1.0
MASKS = "box", "letters", "subtitle", "object"
REAL = "real object", "with shadow"
FIGURES = "psnr", "deep", "warp_error_ratio"


def slow_camera(shared: Path, seed: int, speed: float, frames: int, width: int, height: int) -> np.ndarray:
    """uint8 (T, H, W, 3): a photo, a direction and a zoom of its own for each seed and speed."""
    random, photos = np.random.default_rng([seed, round(100 * speed)]), sorted(shared.glob("data/photos/val/*.jpg"))
    photo = cv2.imread(str(photos[random.integers(len(photos))]))[..., ::-1].astype(np.float32)
    angle, zoom = random.uniform(0, 2 * np.pi), random.uniform(-1, 1) * speed / WIDTH
    shift = speed * np.array([np.cos(angle), np.sin(angle)])
    places = (np.dstack([*np.indices((height, width))[::-1]]) - (width / 2, height / 2)) * HEIGHT / height

    def pictures() -> Iterator[np.ndarray]:
        for t in np.arange(frames) - frames / 2:
            at = np.float32(places * np.exp(zoom * t) + shift * t + np.array(photo.shape[1::-1]) / 2)
            seen = cv2.remap(photo, at, None, cv2.INTER_LANCZOS4, borderMode=cv2.BORDER_REFLECT)
            yield np.clip(cv2.GaussianBlur(seen, (0, 0), 0.5) + random.normal(0, 1.2, seen.shape), 0, 255).astype("u1")

    with tempfile.TemporaryDirectory() as folder:
        write_clip(Path(folder, "slow.mp4"), pictures(), Fraction(30), 20)
        return load_clip(Path(folder, "slow.mp4"), frames, 0, 0)


def masks_for(kind: str, frames: int) -> np.ndarray:
    """bool (T, HEIGHT, WIDTH), True = inpaint."""
    if kind == "box":
        return logo(frames)
    masks = np.zeros((frames, HEIGHT, WIDTH), np.uint8)
    for t, mask in enumerate(masks):
        if kind == "letters":
            cv2.putText(mask, "Channel 24", (300, 40), cv2.FONT_HERSHEY_SIMPLEX, 0.65, 1, 3)
        elif kind == "object":
            cv2.ellipse(mask, (150 + t, 130), (round(22 + 3 * np.sin(t / 3)), 50), 0, 0, 360, 1, cv2.FILLED)
        elif frames // 8 <= t < frames - frames // 8:
            cv2.putText(mask, "What is said stays a while", (80, 215), cv2.FONT_HERSHEY_SIMPLEX, 0.6, 1, 3)
    return masks > 0


def case_of(kind: str, frames: np.ndarray, shared: Path, number: int) -> Scene:
    """One of `MASKS` or `REAL` over frames uint8 (T, H, W, 3); the number chooses the real object."""
    if kind in REAL:
        return scene(frames, clip_paths(shared)[OBJECTS[number % len(OBJECTS)]], 2 * number + REAL.index(kind))
    masks = scaled_masks(masks_for(kind, len(frames)), *frames.shape[2:0:-1])
    return Scene(frames * ~masks[..., None], masks, masks)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--size", default=f"{WIDTH}x{HEIGHT}")
    parser.add_argument("--frames", type=int, default=100)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--masks", default=",".join(MASKS + REAL))
    options = parser.parse_args()
    shared, size, rows = shared_folder(options.shared), tuple(map(int, options.size.split("x"))), {}
    for number, speed in enumerate(tqdm(SPEEDS, unit="clip"), len(SPEEDS) * options.seed):
        frames = slow_camera(shared, options.seed, speed, options.frames, *size)
        for kind in options.masks.split(","):
            case, settings = case_of(kind, frames, shared, number), [] if kind in REAL else [BLIND]
            results = {
                name: vidinpaint.inpaint(case.given, case.masks, settings=[*settings, f"flow.multi_step={on}"])
                for name, on in (("without", "false"), ("with", "true"))
            }
            found = [measure(result, frames, case.covered) for result in results.values()]
            rows[f"{speed} | {kind}"] = [[float(each[figure]) for each in found] for figure in FIGURES]
            picture = PICTURES.with_name("slow_cameras") / f"{options.seed}_{options.size}_{speed}_{kind}.jpg"
            contact_sheet(picture, {**results, "truth": frames}, case.covered)
    print("| speed | masks | PSNR, dB | feature distance | warping error |\n|---|---|---|---|---|")
    for name, figures in {**rows, "mean |": np.mean([*rows.values()], 0)}.items():
        print("|", name, *(f"| {old:.{n}f} to {new:.{n}f}" for (old, new), n in zip(figures, (1, 3, 2))), "|")


if __name__ == "__main__":
    main()
