"""Examples for `train_motion.py`: flow that was completed under imposed masks, and flow that was estimated without.

    python benchmarks/motion_examples.py FOLDER [--shared ../shared] [--scenes 1300] [--seed 0]

Files are float16 (n, 48, 48, 46): what the network is given, what it should return, where, and the hidden texture.
A scene takes a second and 9 MB.
"""

import argparse
from collections.abc import Iterator
from pathlib import Path

import numpy as np
from cases import clip_paths, shared_folder
from motion_scenes import imposed, scene
from numpy.random import Generator
from tqdm import trange

from vidinpaint.core.window import Box
from vidinpaint.flow.alternatives import fields_of, structure_tensor
from vidinpaint.flow.correction import network_input
from vidinpaint.flow.estimate import FlowAround, flow_around
from vidinpaint.flow.inertia import BLOCK, add_inertia
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.numerics.resampling import block_means
from vidinpaint.propagation.motion_choice import follows_object

MASKS, FIELDS = 3, 7  # of a scene; of each mask and direction
DOWNSCALED = 0.2  # share of the masks whose flow is estimated as that of large frames is


def under_masks(
    random: Generator, frames: np.ndarray, masks: np.ndarray, flow: FlowAround, truth: FlowAround
) -> Iterator[np.ndarray]:
    add_inertia(flow.forward, flow.backward, masks, flow.still, follows_object(masks))
    pairs = np.flatnonzero(~flow.still).tolist()
    fields = fields_of(flow.forward, flow.backward, frames, masks, pairs)
    for way, order in enumerate((pairs, pairs[::-1])):
        for number in random.permutation(len(pairs))[:FIELDS].tolist():
            field, pair = fields[way][number], order[number]
            given = network_input(fields[way], fields[1 - way], number, Box(0, 0, *field.start.shape[::-1]))
            texture = structure_tensor(frames[pair + way], np.zeros_like(masks[0]))
            yield np.dstack([given, block_means(truth[way][pair], BLOCK) - field.velocity, field.hidden, texture])


def examples(random: Generator, clips: list[Path]) -> Iterator[np.ndarray]:
    """Those of one scene."""
    frames = scene(random, clips)
    truth = flow_around(MaskedDis(finest=0), frames, np.zeros(frames.shape[:3], bool))
    for masks in [imposed(random, clips) for _ in range(MASKS)]:
        flow = flow_around(MaskedDis().for_downscaled(int(random.random() < DOWNSCALED)), frames, masks)
        yield from under_masks(random, frames, masks, flow, truth)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--scenes", type=int, default=1300)
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    clips = list(clip_paths(shared_folder(options.shared)).values())
    options.folder.mkdir(parents=True, exist_ok=True)
    for number in trange(options.scenes, unit="scene"):
        found = list(examples(np.random.default_rng([options.seed, number]), clips))
        np.save(options.folder / f"{options.seed}_{number:05d}.npy", np.array(found, np.float16, order="C"))


if __name__ == "__main__":
    main()
