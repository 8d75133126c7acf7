"""How well a tracker follows the things of `tracked_things.py` whose clips the bundled one was not trained on.

    python benchmarks/trackers.py build/things [--tracker sam2] [--only drawn] [--frames 50]

Region similarity J of the other frames, from a loose box in the first one; recall and area as in `tracking.py`. Only
masks that people drew tell anything about SAM 2, which made the others.
"""

import argparse
import time
import zlib
from pathlib import Path

import numpy as np
from tqdm import tqdm
from tracked_things import footage_of, is_held_out, load_things
from tracking import loose_box, similarities

from vidinpaint.masks.growing import AUTO, grown
from vidinpaint.tracking.track import KeyMask
from vidinpaint.tracking.trackers import Tracker, tracker_named


def measure(tracker: Tracker, frames: np.ndarray, truth: np.ndarray, seed: int) -> list[float]:
    key, began = KeyMask(0, tracker.object_in_box(frames[0], loose_box(truth[0], seed))), time.process_time()
    masks = np.stack([mask for _, mask in tracker.track(footage_of(frames), [key])])
    seconds, wide = (time.process_time() - began) / len(frames), grown(masks, AUTO)
    return [
        similarities(masks, truth)[1:].mean(),
        (wide & truth).sum() / truth.sum(),
        wide.sum() / truth.sum(),
        seconds,
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("things", type=Path)
    parser.add_argument("--tracker", default="")
    parser.add_argument("--only", default="", help="a part of the names")
    parser.add_argument("--frames", type=int, default=50)
    options = parser.parse_args()
    tracker, things = tracker_named(options.tracker, "auto"), load_things(options.things / "clips")
    rows = {
        name: measure(tracker, *(each[: options.frames].copy() for each in things[name]), zlib.crc32(name.encode()))
        for name in tqdm([name for name in things if is_held_out(name) and options.only in name], unit="thing")
    }
    print("| thing | J | recall | area | processor time a frame, s |\n|---|---:|---:|---:|---:|")
    for name, row in {**rows, "mean": np.mean([*rows.values()], axis=0)}.items():
        print(f"| {name} | {' | '.join(f'{value:.2f}' for value in row)} |")


if __name__ == "__main__":
    main()
