"""Imposed masks in shots whose camera follows something fast, so that the ground is a blur and the thing is sharp.

    python benchmarks/whip_pans.py [--shared ../shared] [--seed 0] [--scenes 16]

The ground is a photo that passes at 10 to 100 pixels a frame, of 432 x 240; the thing is cut out of a real clip. Prints
what `flow.followed_things` changes under the masks: in PSNR, in deep feature distance and in warping error.
"""

import argparse
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, HEIGHT, WIDTH, clip_paths, masks_of, shared_folder
from objects import FRAMES, OBJECTS, scene
from photo_pieces import read_photo
from quality import measure
from tqdm import trange

import vidinpaint

SPEEDS, SHUTTERS = (10, 100), (0.1, 0.6)  # pixels a frame; share of a frame's time in which it is exposed
MASKS = "box", "blob", "static", "moving"


def passing_ground(random: np.random.Generator, photo: np.ndarray, speed: float) -> np.ndarray:
    """uint8 (FRAMES, HEIGHT, WIDTH, 3): the photo and its mirror images, blurred by their motion."""
    scale = 1.3 * HEIGHT / len(photo)
    photo = cv2.resize(photo, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
    photo = cv2.blur(photo, (max(1, round(speed * random.uniform(*SHUTTERS))), 1))
    x, y = np.cumsum(random.normal((random.choice((-1, 1)) * speed, 0), (0.03 * speed, 0.7), (FRAMES, 2)), 0).T
    moves = (np.array([[1, 0, left], [0, 1, top - 0.15 * HEIGHT]]) for left, top in zip(x, y))
    return np.stack([cv2.warpAffine(photo, one, (WIDTH, HEIGHT), borderMode=cv2.BORDER_REFLECT) for one in moves])


def whip_pan(shared: Path, seed: int, number: int) -> tuple[float, np.ndarray]:
    """The speed, and frames uint8 (FRAMES, HEIGHT, WIDTH, 3)."""
    random, photos = np.random.default_rng([seed, number]), sorted((shared / "data/photos/val").iterdir())
    speed = float(np.exp(random.uniform(*np.log(SPEEDS))))
    ground = passing_ground(random, read_photo(photos[random.integers(len(photos))]), speed)
    return speed, scene(ground, clip_paths(shared)[random.choice(OBJECTS)], int(random.integers(10**6))).given


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--scenes", type=int, default=16)
    options = parser.parse_args()
    shared, rows = shared_folder(options.shared), []
    for number in trange(options.scenes, unit="scene"):
        (speed, frames), kind = whip_pan(shared, options.seed, number), MASKS[number % len(MASKS)]
        masks = masks_of(kind, shared / "data" / "clips", FRAMES)
        old, new = (
            measure(vidinpaint.inpaint(frames, masks, settings=[BLIND, f"flow.followed_things={on}"]), frames, masks)
            for on in ("false", "true")
        )
        relative = (100 * (float(new[name]) / float(old[name]) - 1) for name in ("deep", "warp_error_ratio"))
        rows.append((f"{speed:.0f} | {kind}", (float(new["psnr"]) - float(old["psnr"]), *relative)))
    print("| pixels a frame | masks | PSNR, dB | feature distance, % | warping error, % |\n|---|---|---|---|---|")
    for name, changes in (*rows, ("mean | ", np.mean([changes for _, changes in rows], 0))):
        print(f"| {name} |", "{:+.2f} | {:+.1f} | {:+.0f} |".format(*changes))


if __name__ == "__main__":
    main()
