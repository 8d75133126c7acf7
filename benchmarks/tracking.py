"""How well objects are followed: real clips with masks that people drew.

    python benchmarks/tracking.py [--shared ../shared] [--clips camel,soapbox]

Region similarity J (intersection over union, the mean of all frames but the key frames): from the true mask of the
first frame; from a box in the first and in the middle frame, up to 8 % too large on each side; and from that last box
together with the true mask of the frame that went worst. `recall` and `area` are those of the masks from the box in the
middle after `--grow auto`: the share of the object that they hold, and their area relative to it. Writes
benchmarks/results/tracking.json and prints the table.
"""

import argparse
import json
import time
from pathlib import Path

import numpy as np
from cases import clip_paths, mask_folder, shared_folder
from tqdm import tqdm
from tracked_things import drawn, footage_of

from vidinpaint.core.window import Box
from vidinpaint.masks.growing import AUTO, grown
from vidinpaint.masks.key_masks import read_keys
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.tracking.track import KeyMask, track
from vidinpaint.tracking.trackers import BundledTracker

RESULTS = Path(__file__).parent / "results" / "tracking.json"
COLUMNS = ("mask", "box", "box in the middle", "and the worst frame", "recall", "area", "frames/s")
LOOSE = (-0.02, 0.08)  # how much too large a side of a box is, relative to the object


def loose_box(mask: np.ndarray, seed: int) -> Box:
    """A box as a person draws it."""
    tight, (height, width) = bounding_box(mask), mask.shape
    assert tight is not None
    left, top, right, bottom = np.random.default_rng(seed).uniform(*LOOSE, 4)
    x, y = max(0, int(tight.x - left * tight.width)), max(0, int(tight.y - top * tight.height))
    right_edge = min(width, int(tight.x + (1 + right) * tight.width))
    bottom_edge = min(height, int(tight.y + (1 + bottom) * tight.height))
    return Box(x, y, right_edge - x, bottom_edge - y)


def similarities(found: np.ndarray, truth: np.ndarray) -> np.ndarray:
    """float64 (T,): J of each frame, 1 where both are empty."""
    either = (found | truth).sum((1, 2))
    return np.where(either > 0, (found & truth).sum((1, 2)) / np.maximum(either, 1), 1.0)


def measure(frames: np.ndarray, truth: np.ndarray) -> dict[str, float]:
    """The figures of one clip: frames uint8 (T, H, W, 3), truth bool (T, H, W)."""
    count, footage = len(frames), footage_of(frames)

    def followed(*keys: KeyMask) -> tuple[np.ndarray, float]:
        masks = np.stack([mask for _, mask in track(footage, keys)])
        others = np.setdiff1d(np.arange(count), [key.frame for key in keys])
        return masks, float(similarities(masks[others], truth[others]).mean())

    def in_box(frame: int) -> KeyMask:
        box = loose_box(truth[frame], frame)
        text = f"{box.x},{box.y},{box.width},{box.height}@{float(footage.times[frame])}"
        return read_keys(text, footage, BundledTracker())[0]

    middle = count // 2
    boxes = {frame: in_box(frame) for frame in (0, middle)}
    began = time.perf_counter()
    _, from_mask = followed(KeyMask(0, truth[0]))
    speed = count / (time.perf_counter() - began)
    masks, from_middle = followed(boxes[middle])
    worst = int(np.argmin(np.where(truth.any((1, 2)), similarities(masks, truth), 1)))
    _, corrected = followed(*(KeyMask(worst, truth[worst]), *([boxes[middle]] if worst != middle else [])))
    wide, seen = grown(masks, AUTO), truth.sum((1, 2)) > 0
    areas = truth[seen].sum((1, 2))
    recall = ((wide & truth)[seen].sum((1, 2)) / areas).mean()
    area = (wide[seen].sum((1, 2)) / areas).mean()
    figures = (from_mask, followed(boxes[0])[1], from_middle, corrected, recall, area, speed)
    return dict(zip(COLUMNS, (round(float(value), 3) for value in figures), strict=True))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default="")
    options = parser.parse_args()
    paths = {
        name: path for name, path in clip_paths(shared_folder(options.shared)).items() if mask_folder(path).is_dir()
    }
    chosen = options.clips.split(",") if options.clips else sorted(paths)
    rows = {}
    for name in tqdm(chosen, unit="clip"):
        rows[name] = measure(*drawn(paths[name]))
        RESULTS.write_text(json.dumps(rows, indent=1) + "\n")
    rows["mean"] = {column: float(np.mean([row[column] for row in rows.values()])) for column in COLUMNS}
    print(f"| clip | {' | '.join(COLUMNS)} |\n|---|{'---:|' * len(COLUMNS)}")
    for name, row in rows.items():
        print(f"| {name} | {' | '.join(f'{row[column]:.2f}' for column in COLUMNS)} |")


if __name__ == "__main__":
    main()
