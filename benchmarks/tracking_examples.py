"""Examples for `train_tracking.py`: the cues that the tracker sees in `tracking_scenes.py`, with the true masks.

    python benchmarks/tracking_examples.py THINGS FOLDER [--network build/tracking.onnx] [--scenes 3000] [--held-out]

The network that is being trained follows the things itself, so that it learns to recover from its own mistakes (Ross,
Gordon, Bagnell 2011, DAgger): run this beside the training. Files are int8 (n, 80, 80, channels + 1), times 127.
A scene takes a second or two, and 3 MB.
"""

import argparse
from collections.abc import Callable, Iterator
from itertools import islice
from pathlib import Path

import cv2
import numpy as np
from numpy.random import Generator
from tqdm import trange
from tracked_things import is_held_out, load_things
from tracking_scenes import Frames, scene

from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import warped
from vidinpaint.tracking.mask_network import MaskNetwork, probabilities
from vidinpaint.tracking.object_memory import CARRIED, SCORE, Look, ObjectMemory
from vidinpaint.tracking.picture_features import PictureFeatures

LEAST_AREA = 800  # pixels of a thing in the key frame
ASTRAY = 3  # frames in which the mask has little to do with the thing, after which a scene ends


def by_rule(look: Look) -> np.ndarray:
    """In place of the network, until there is one."""
    return probabilities(look, 8 * look.cues[..., SCORE] + 4 * look.cues[..., CARRIED])


def rough(random: Generator, mask: np.ndarray) -> np.ndarray:
    """A key mask as it is found in a box: its edge is off, thin parts are missing, and others are too much."""
    size = np.sqrt(mask.sum()) * random.uniform(0.01, 0.07)
    bend = cv2.resize(random.normal(0, size, (14, 14, 2)).astype(np.float32), mask.shape[::-1])
    box, mask = bounding_box(mask > 0.1).expanded(5, 5, *mask.shape[::-1]).slices, mask.copy()
    noise = cv2.resize(random.normal(0, 0.3, (16, 16)), mask.shape[::-1], interpolation=cv2.INTER_CUBIC)
    mask[box] = np.maximum(mask, cv2.blur(mask, (41, 41)) + noise > random.uniform(0.3, 0.8))[box]
    return cv2.GaussianBlur(warped(mask, bend), (0, 0), size)


def examples(
    random: Generator, frames: Frames, features: PictureFeatures, draw: Callable[[Look], np.ndarray]
) -> Iterator[np.ndarray]:
    """Most scenes begin as if the key frame were long ago: the network would rely on it too much."""
    firsts = [*islice(frames, int(random.random() < 0.3), 2)]
    if any(mask.sum() < LEAST_AREA for _, mask in firsts):
        return
    keys = [
        (picture, np.float32((rough(random, mask) if random.random() < 0.4 else mask) > 0.5))
        for picture, mask in firsts
    ]
    if not all(mask.any() for _, mask in keys):
        return
    memory, astray = ObjectMemory(features, *keys[0]), 0
    for later in keys[1:]:
        memory.jump_to(*later)
    for picture, truth in frames:
        mask = draw(look := memory.look(picture))
        yield np.rint(127 * np.dstack([look.cues, look.on_grid(truth)])).astype(np.int8)
        astray += np.minimum(mask, truth).sum() < 0.25 * np.maximum(mask, truth).sum()
        if astray == ASTRAY:
            return
        if (mask > 0.5).sum() > LEAST_AREA / 20:
            memory.learn(look, mask)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("things", type=Path, help="see tracked_things.py")
    parser.add_argument("folder", type=Path)
    parser.add_argument("--network", type=Path, default=Path("build/tracking.onnx"))
    parser.add_argument("--scenes", type=int, default=3000)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--held-out", action="store_true", help="use the clips that are not trained on")
    options = parser.parse_args()
    clips = [
        one for name, one in load_things(options.things / "clips").items() if is_held_out(name) == options.held_out
    ]
    photos = clips if options.held_out else [*load_things(options.things / "photos").values()]
    options.folder.mkdir(parents=True, exist_ok=True)
    features = PictureFeatures()
    for number in trange(options.scenes, unit="scene"):
        random, name = np.random.default_rng([options.seed, number]), options.folder / f"{options.seed}_{number:05d}"
        draw = MaskNetwork(options.network) if options.network.exists() else by_rule
        with name.open("wb") as file:
            np.save(file, [*examples(random, scene(random, clips, photos), features, draw)])
        name.rename(name.with_suffix(".npy"))  # the training must not read half a file


if __name__ == "__main__":
    main()
