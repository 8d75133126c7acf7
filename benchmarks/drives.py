"""Quality before a camera that drives along a street, as in a car or on a bicycle; no development clip is that fast.

    python benchmarks/drives.py [--shared ../shared] [--size 432x240] [--frames 40] [--seed 0] [--set NAME=VALUE]

The street is rendered: a road, two walls of photos and a far one, with motion blur and noise, and then compressed.
The masks are a time stamp low in the picture, a box on the road ahead, and a moving outline. Prints a Markdown table,
and writes a picture of each case to build/drives.
"""

import argparse
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, HEIGHT, WIDTH, load_clip, masks_of, scaled_masks, shared_folder
from contact_sheet import contact_sheet
from imposed_marks import write_clip
from quality import PICTURES, measure, telea
from tqdm import tqdm

import vidinpaint

RATE, SHUTTER = Fraction(30), (-0.1, 0.0, 0.1)  # frames a second; moments of one exposure, in frames
SPEEDS = 15, 40, 75, 100, -50  # km/h; the last one looks back
MASKS = "stamp", "box", "moving"
SIDE, LEVELS = 2048, 7  # of a texture: pixels, and sizes
EYE, FAR, FOCAL = 1.4, 80.0, 0.75  # metres above the road and to the far wall; focal length in widths
Texture = list[np.ndarray]


@dataclass(frozen=True)
class Street:
    """half_width: metres from the camera to a wall; horizon: its place in heights of the picture."""

    road: Texture
    walls: Texture
    half_width: float
    horizon: float

    @classmethod
    def random(cls, random: np.random.Generator, photos: list[Path]) -> "Street":
        tiles = [cv2.resize(cv2.imread(str(photos[k])), (SIDE // 4,) * 2) for k in random.choice(len(photos), 16)]
        walls = np.vstack([np.hstack(tiles[row::4]) for row in range(4)])[..., ::-1].astype(np.float32)
        return cls(_pyramid(_asphalt(random)), _pyramid(walls), random.uniform(4, 9), random.uniform(0.35, 0.55))

    def seen(self, way: float, t: float, width: int, height: int) -> np.ndarray:
        """float32 (H, W, 3) in 0..255, after a way in metres; the camera sways with the time t in frames."""
        y, x = np.indices((height, width), np.float32)
        right = (x - width / 2) / (FOCAL * width) + 0.004 * np.sin(t / 5)
        down = (y - self.horizon * height) / (FOCAL * width) + 0.002 * np.sin(t / 2.3)
        road, wall, far = EYE / np.maximum(down, 1e-4), self.half_width / np.maximum(abs(right), 1e-4), FAR - way
        beside = _sampled(self.walls, 70 * (way + wall) + 700 * (right > 0), 70 * down * wall + 300)
        picture = np.where((wall < far)[..., None], beside, _sampled(self.walls, 12 * right * far, 12 * down * far))
        below = _sampled(self.road, 200 * right * road + SIDE / 2, 130 * (way + road))
        return np.where((road < np.minimum(wall, far))[..., None], below, picture).astype(np.float32)


def _asphalt(random: np.random.Generator) -> np.ndarray:
    """Grain of several sizes, dashed lines, and patches."""
    road = np.full((SIDE, SIDE, 3), random.uniform(80, 130) + random.uniform(-8, 8, 3), np.float32)
    for size in (2, 8, 40, 200):
        grain = random.normal(0, random.uniform(2, 7), (SIDE // size,) * 2).astype(np.float32)
        road += cv2.resize(grain, (SIDE, SIDE), interpolation=cv2.INTER_CUBIC)[..., None]
    for top in (0, SIDE // 2):
        road[top : top + 500, 690:715] = road[top + 300 : top + 800, 1370:1395] = 225
    for _ in range(25):
        centre, axes = random.integers(0, SIDE, 2).tolist(), random.integers(8, 70, 2).tolist()
        cv2.ellipse(road, centre, axes, random.uniform(0, 180), 0, 360, [random.uniform(40, 170)] * 3, -1)
    return road


def _pyramid(picture: np.ndarray) -> Texture:
    return [cv2.resize(picture, (SIDE >> level,) * 2, interpolation=cv2.INTER_AREA) for level in range(LEVELS)]


def _sampled(texture: Texture, x: np.ndarray, y: np.ndarray) -> np.ndarray:
    """The repeated texture at places (H, W), each from the two sizes that fit it (Williams 1983, mipmaps)."""
    spacing = np.maximum(np.hypot(*np.gradient(x)), np.hypot(*np.gradient(y)))
    levels = np.clip(np.log2(np.maximum(spacing, 1)), 0, LEVELS - 1)
    places, result = (np.dstack([x, y]) % SIDE + 0.5).astype(np.float32), np.zeros((*x.shape, 3), np.float32)
    for level, picture in enumerate(texture):
        if (weight := np.clip(1 - abs(levels - level), 0, 1)).any():
            at = places / 2**level - 0.5
            result += weight[..., None] * cv2.remap(picture, at, None, cv2.INTER_LINEAR, borderMode=cv2.BORDER_WRAP)
    return result


def drive(shared: Path, seed: int, speed: float, frames: int, width: int, height: int) -> np.ndarray:
    """uint8 (T, H, W, 3): a street of its own for each seed and speed in km/h."""
    random = np.random.default_rng([seed, abs(speed)])
    street, step = Street.random(random, sorted(shared.glob("data/photos/train/*.jpg"))), speed / 3.6 / float(RATE)

    def pictures() -> Iterator[np.ndarray]:
        for t in range(frames):
            exposed = np.mean([street.seen(step * (t + moment), t + moment, width, height) for moment in SHUTTER], 0)
            noisy = cv2.GaussianBlur(exposed, (0, 0), 0.5) + random.normal(0, 1.2, exposed.shape)
            yield np.clip(noisy, 0, 255).astype(np.uint8)

    with tempfile.TemporaryDirectory() as folder:
        write_clip(Path(folder, "drive.mp4"), pictures(), RATE, 20)
        return load_clip(Path(folder, "drive.mp4"), frames, 0, 0)


def masks_for(kind: str, shared: Path, frames: int) -> np.ndarray:
    """bool (T, HEIGHT, WIDTH), True = inpaint."""
    if kind != "stamp":
        return masks_of(kind, shared / "data" / "clips", frames)
    masks = np.zeros((frames, HEIGHT, WIDTH), bool)
    masks[:, 204:226, 24:140] = True
    return masks


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--size", default=f"{WIDTH}x{HEIGHT}")
    parser.add_argument("--frames", type=int, default=40)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--set", action="append", default=[])
    options = parser.parse_args()
    shared, size, rows = shared_folder(options.shared), tuple(map(int, options.size.split("x"))), {}
    for speed in tqdm(SPEEDS, unit="drive"):
        frames = drive(shared, options.seed, speed, options.frames, *size)
        for kind in MASKS:
            masks = scaled_masks(masks_for(kind, shared, len(frames)), *size)
            ours = vidinpaint.inpaint(frames * ~masks[..., None], masks, settings=[BLIND, *options.set])
            found = measure(ours, frames, masks)
            rows[f"{speed} | {kind}"] = [float(found[key]) for key in ("psnr", "deep", "warp_error_ratio")]
            results = {"telea": telea(frames, masks), "vidinpaint": ours, "truth": frames}
            contact_sheet(PICTURES.with_name("drives") / f"{speed}_{kind}.jpg", results, masks)
    print("| km/h | masks | PSNR, dB | feature distance | warping error |\n|---|---|---|---|---|")
    for name, (psnr, deep, warp) in {**rows, "mean |": np.mean([*rows.values()], 0)}.items():
        print(f"| {name} | {psnr:.2f} | {deep:.3f} | {warp:.2f} |")


if __name__ == "__main__":
    main()
