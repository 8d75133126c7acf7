"""Whether masks are widened that end inside what they mark, and only those: otherwise a ghost of all of it stays.

    python benchmarks/outlines.py [--shared ../shared] [--lines 240] [--seed 0] [--every 1]

A figure that moves, and a logo and letters that stay, are laid over each development clip with several kinds of edge,
and compressed. Their masks hold the inside alone. Nothing is inpainted. Prints the cases in which a rim is left; for
the controls, those in which the masks were widened.
"""

import argparse
import tempfile
from collections import Counter
from itertools import product
from pathlib import Path

import cv2
import numpy as np
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import letters_of, write_clip
from tqdm import tqdm

from vidinpaint.masks.outline_fit import outline_fit
from vidinpaint.numerics.morphology import dilate

FRAMES, EVERY, CRF = 10, 3, 20
THINGS = "figure", "logo", "letters"
EDGES = "soft", "dark contour", "bright rim", "thick contour", "drop shadow", "mask too small"
CONTROLS = "nothing", "wholly masked"
VISIBLE, LEFT = 0.1, 0.15  # change of the ground, of 1; share of the border along which that stays, if a rim is left


def shapes_of(thing: str, height: int, width: int, random: np.random.Generator) -> np.ndarray:
    """bool (FRAMES, height, width)."""
    shape = np.zeros((height, width), np.uint8)
    if thing == "letters":
        letters = letters_of("Late news 24", int(height * random.uniform(0.07, 0.11)), 700) > 0.5
        shape[: len(letters), : letters.shape[1]] = letters[:, :width]
    else:
        size = height * (0.45 if thing == "figure" else 0.2)
        cv2.fillPoly(shape, [cv2.convexHull(np.int32(size * random.random((8, 2))))], 1)
    y, x = np.int32(random.uniform(0.1, 0.4, 2) * height)
    speed = (thing == "figure") * height // 100
    return np.stack([np.roll(shape > 0, (y, x + speed * t), (0, 1)) for t in range(FRAMES)])


def laid_over(ground: np.ndarray, shape: np.ndarray, edge: str, colour: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """A frame float32 (H, W, 3) with the thing, and its mask bool (H, W); colour: of the thing, which is bright."""
    unit = max(1, round(len(shape) / 360))

    def over(frame: np.ndarray, region: np.ndarray, paint: np.ndarray | float) -> np.ndarray:
        return frame + cv2.GaussianBlur(np.float32(region), (0, 0), 0.5 * unit)[..., None] * (paint - frame)

    around = {
        "dark contour": (dilate(shape, unit), 0.05),
        "bright rim": (dilate(shape, unit), 0.95),
        "thick contour": (dilate(shape, 3 * unit), 0.05),
        "drop shadow": (np.roll(shape, 2 * unit, (0, 1)), 0.05),
    }
    if edge == "nothing":
        return ground, shape
    frame = over(
        over(ground, *around[edge]) if edge in around else ground, shape, 1 - colour if edge == "bright rim" else colour
    )
    masks = {"mask too small": ~dilate(~shape, unit), "wholly masked": dilate(shape, 3 * unit)}
    return frame, masks.get(edge, shape)


def is_wrong(grounds: np.ndarray, thing: str, edge: str, random: np.random.Generator) -> bool:
    """Of one case; grounds float32 (FRAMES, H, W, 3)."""
    colour, shapes = np.float32(random.uniform(0.6, 1, 3)), shapes_of(thing, *grounds.shape[1:3], random)
    frames, masks = map(np.stack, zip(*(laid_over(*one, edge, colour) for one in zip(grounds, shapes))))
    with tempfile.TemporaryDirectory() as folder:
        write_clip(Path(folder, "clip.mp4"), np.uint8(np.rint(255 * frames)), 25, CRF)
        compressed = load_clip(Path(folder, "clip.mp4"), FRAMES, 0, 0) / np.float32(255)
    rim = outline_fit([*compressed[::EVERY]], [*masks[::EVERY]], thing == "figure").rim
    if edge in CONTROLS:
        return rim > 0
    removed = dilate(masks[0], rim)
    left = (np.abs(frames[0] - grounds[0]).max(2) > VISIBLE) & dilate(removed, 1) & ~removed
    return bool(left.sum() > LEFT * (dilate(removed, 1) & ~removed).sum())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--lines", type=int, default=240)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--every", type=int, default=1, help="clips, of which one is used")
    options = parser.parse_args()
    paths = [*clip_paths(shared_folder(options.shared)).values()][:: options.every]
    random = np.random.default_rng(options.seed)
    wrong: Counter[tuple[str, str]] = Counter()
    for path in tqdm(paths, unit="clip"):
        grounds = load_clip(path, FRAMES, options.lines * 9 // 5, options.lines) / np.float32(255)
        wrong.update(case for case in product(THINGS, EDGES + CONTROLS) if is_wrong(grounds, *case, random))
    print(f"| edge, {len(paths)} clips | {' | '.join(THINGS)} |\n|---|---|---|---|")
    for edge in EDGES + CONTROLS:
        print(f"| {edge} | {' | '.join(str(wrong[thing, edge]) for thing in THINGS)} |")


if __name__ == "__main__":
    main()
