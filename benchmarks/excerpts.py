"""Real removals from random excerpts of the clips: decisions that hold for a whole clip often tip over in a part of it.

    python benchmarks/excerpts.py FOLDER [--shared ../shared] [--seeds 0 6]

An excerpt is a part in time and in space, perhaps mirrored, backwards or twice as fast, as an H.264 file of 432 x 240.
The same excerpt of the whole clip's result, which has seen more, stands in for the truth; these results stay in the
folder, so that two states of the code can be compared. The figure is that of `variations.py`. Prints a Markdown table,
and leaves a picture of the worst frame of each case in the folder.
"""

import argparse
import zlib
from fractions import Fraction
from itertools import product
from pathlib import Path

import cv2
import numpy as np
from cases import HEIGHT, WIDTH, clip_paths, load_clip, mask_folder, shared_folder
from imposed_marks import write_clip
from objects import table
from tqdm import tqdm

import vidinpaint

FRAMES, SHORTEST, LONGEST = 80, 24, 48


def excerpt(values: np.ndarray, seed: int) -> np.ndarray:
    """uint8 (t, HEIGHT, WIDTH, ...) of frames or masks uint8 (T, H, W, ...)."""
    random = np.random.default_rng(seed)
    values = values[:: random.choice([1, 1, -1, 2]), :, :: random.choice([1, -1])]
    shape, zoom = np.array(values.shape[:3]), min(1, random.uniform(0.7, 1.15))
    size = np.minimum(shape, [random.integers(SHORTEST, LONGEST), *(zoom * shape[1:]).astype(int)])
    first = random.integers(0, shape - size + 1)
    part = values[*map(slice, first, first + size)]
    return np.stack([cv2.resize(one, (WIDTH, HEIGHT), interpolation=cv2.INTER_AREA) for one in part])


def case(clip: Path, number: int, folder: Path) -> tuple[Path, np.ndarray, np.ndarray]:
    """The file of an excerpt, its masks bool (T, H, W), and what is expected, uint8 (T, H, W, 3)."""
    whole, given = folder / f"{clip.stem}.mkv", folder / f"{clip.stem}_{number}.mp4"
    if not whole.exists():
        vidinpaint.inpaint(clip, mask_folder(clip), whole, settings=["encode.crf=4"])
    seed = zlib.crc32(given.stem.encode())
    frames, expected = (excerpt(load_clip(path, FRAMES, 0, 0), seed) for path in (clip, whole))
    write_clip(given, frames, Fraction(25), 12 + seed % 9)
    masks = [cv2.imread(str(path), cv2.IMREAD_GRAYSCALE) for path in sorted(mask_folder(clip).glob("*.png"))[:FRAMES]]
    return given, excerpt(np.stack(masks), seed) > 127, expected


def removed(given: Path, masks: np.ndarray) -> np.ndarray:
    output = given.with_suffix(".result.mkv")
    output.unlink(missing_ok=True)
    vidinpaint.inpaint(given, masks, output, settings=["encode.crf=4"])
    return load_clip(output, FRAMES)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", nargs="+", help="default: all that have masks")
    parser.add_argument("--seeds", nargs=2, type=int, default=(0, 6), metavar=("FIRST", "STOP"))
    options = parser.parse_args()
    paths, rows = clip_paths(shared_folder(options.shared)), {}
    names = options.clips or [name for name, path in paths.items() if mask_folder(path).is_dir()]
    options.folder.mkdir(parents=True, exist_ok=True)
    for name, number in tqdm(list(product(names, range(*options.seeds))), unit="case"):
        given, masks, expected = case(paths[name], number, options.folder)
        frames, result = load_clip(given, FRAMES), removed(given, masks)
        errors = np.square(result.astype(np.float32) - expected).sum(axis=(1, 2, 3))
        rows[given.stem] = {"PSNR, dB": 10 * np.log10(255**2 * 3 * masks.sum() / errors.sum())}
        worst = np.hstack([each[errors.argmax()] for each in (frames, result, expected)])
        cv2.imwrite(str(given.with_suffix(".png")), worst[..., ::-1])
    print(table(rows))


if __name__ == "__main__":
    main()
