"""Removal of objects whose edge is soft, since they move fast or are out of focus; the truth is known.

    python benchmarks/blurred_objects.py [--shared ../shared] [--lines 240] [--seed 0] [CLIP ...]

Real objects swing over real clips, and are blurred in linear light. Their masks end where they are half opaque, as
people and networks draw them. Prints the means of the figures of `objects.py` for each kind of blur.
"""

import argparse
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from cases import HEIGHT, WIDTH, clip_paths, load_clip, load_masks, mask_folder, shared_folder
from objects import AREA, GROUNDS, OBJECTS, Scene, figures, mean_row, table
from tqdm import tqdm

import vidinpaint

FRAMES, MOMENTS = 24, 17  # and pictures of the object while the shutter is open
GAMMA = 2.2
SWING = np.array([150, 30])  # pixels from the middle; all lengths are those of 240 lines


class Blur(NamedTuple):
    """Ranges of the top speed in pixels per frame, of the exposure in frames, and of the defocus (sigma) in pixels."""

    speed: tuple[float, float]
    shutter: tuple[float, float] = 0, 0
    defocus: tuple[float, float] = 0.5, 0.5


BLURS = {
    "fast and sharp": Blur((12, 30)),
    "motion blur": Blur((12, 30), shutter=(0.5, 1)),
    "out of focus": Blur((4, 12), defocus=(2, 6)),
}


def blurred_scene(ground: np.ndarray, path: Path, blur: Blur, seed: int) -> Scene:
    """The object of a clip that has masks, over frames uint8 (T, H, W, 3)."""
    random, zoom = np.random.default_rng(seed), ground.shape[1] / HEIGHT
    speed, shutter, defocus, phase = (random.uniform(*limits) for limits in (*blur, (0, 6)))
    frames, masks = load_clip(path, len(ground)), load_masks(mask_folder(path), len(ground))
    scale = min(1.0, np.sqrt(AREA / masks.mean()))

    def layer(t: int) -> np.ndarray:
        """float32 (H, W, 4): light and opacity."""
        thing = np.dstack([(frames[t] / 255) ** GAMMA * masks[t, ..., None], masks[t]]).astype(np.float32)
        middle = np.array([WIDTH, HEIGHT]) / 2 - scale * np.argwhere(masks[t]).mean(0)[::-1]
        angles = phase + np.unique(t + shutter * np.linspace(-0.5, 0.5, MOMENTS)) * speed / SWING[0]
        moves = [zoom * np.c_[scale * np.eye(2), middle + SWING * np.sin([angle, 1.7 * angle])] for angle in angles]
        exposed = sum(cv2.warpAffine(thing, move, ground.shape[2:0:-1]) for move in moves) / len(moves)
        return cv2.GaussianBlur(exposed, (0, 0), zoom * defocus)

    light, opacity = np.split(np.stack([layer(t) for t in range(len(ground))]), [3], axis=-1)
    given = 255 * np.clip((ground / np.float32(255)) ** GAMMA * (1 - opacity) + light, 0, 1) ** (1 / GAMMA)
    return Scene(np.rint(given).astype(np.uint8), opacity[..., 0] > 0.5, opacity[..., 0] > 0.02)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", type=Path, help="other grounds than the development clips")
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--lines", type=int, default=HEIGHT)
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    paths = clip_paths(shared_folder(options.shared))
    rows: dict[str, list[dict[str, float]]] = {kind: [] for kind in BLURS}
    for seed, clip in enumerate(tqdm(options.clips or [paths[name] for name in GROUNDS], unit="clip"), options.seed):
        truth = load_clip(clip, FRAMES, options.lines * WIDTH // HEIGHT, options.lines)
        for kind, blur in BLURS.items():
            case = blurred_scene(truth, paths[OBJECTS[seed % len(OBJECTS)]], blur, seed)
            rows[kind].append(figures(vidinpaint.inpaint(case.given, case.masks), truth, case))
    print(table({kind: mean_row(cases) for kind, cases in rows.items()}))


if __name__ == "__main__":
    main()
