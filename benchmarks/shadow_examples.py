"""Examples for `train_shadows.py`: the `ShadowFeatures` of frames in which shadows were drawn.

    python benchmarks/shadow_examples.py THINGS FOLDER [--shared ../shared] [--scenes 4000] [--seed 0] [--held-out]

Files are int8 (n, 96, 160, 33): the features times 127, and the grey levels by which the shadow changes each block.
THINGS is the folder of `tracked_things.py`. A scene takes a second or two, and 4 MB.
"""

import argparse
from collections.abc import Callable, Iterator
from itertools import islice
from pathlib import Path

import cv2
import numpy as np
from cases import clip_paths, load_clip, load_masks, mask_folder, shared_folder
from numpy.random import Generator
from shadow_scenes import Material, scenes
from tqdm import tqdm, trange
from tracked_things import is_held_out, load_things

import vidinpaint
from vidinpaint.numerics.resampling import block_means
from vidinpaint.propagation.shadows.features import BLOCK, ShadowFeatures
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.training.data.photos import Photos

LIGHTS, FRAMES = 2, 4  # of a scene; examples of each
HELD_OUT = "tennis", "camel", "drift_straight", "coffee", "tennis_atp", "kitten_text"
UNFIT = "ui_screen", "sora_jump", "onepiece_sub", "cartoon_chase"  # without ground, or with cuts


def empty(clip: Path, kept: Path) -> np.ndarray:
    """uint8 (T, H, W, 3): a clip without its own object, if it has masks; it is kept in a file."""
    if not kept.exists():
        frames = load_clip(clip, 100)
        np.save(
            kept,
            vidinpaint.inpaint(frames, load_masks(mask_folder(clip), 100)) if mask_folder(clip).is_dir() else frames,
        )
    return np.load(kept, mmap_mode="r")


def material(shared: Path, things: Path, held_out: bool, folder: Path) -> Material:
    """Clips of real removals count twice. The masks of `tennis` hold its shadow, and are no outlines."""
    clips = [path for name, path in clip_paths(shared).items() if name not in UNFIT and (name in HELD_OUT) == held_out]
    removals = [clip for clip in clips if mask_folder(clip).is_dir()]
    folder.mkdir(parents=True, exist_ok=True)
    return Material(
        [empty(clip, folder / f"{clip.stem}.npy") for clip in tqdm(clips + removals, unit="clip")],
        Photos(str(shared / "data" / "photos" / ("val" if held_out else "train"))),
        [mask_folder(clip) for clip in removals if clip.stem != "tennis"],
        [thing for name, thing in load_things(things / "clips").items() if is_held_out(name) == held_out],
    )


def examples(random: Generator, material: Material) -> Iterator[np.ndarray]:
    """Those of one scene; flow takes longest, so that of its first light serves for all."""
    flows = None
    for frames, truth, masks in islice(scenes(random, material), LIGHTS):
        flows = flows or Ground.of(frames, masks, np.zeros_like(masks)).in_blocks(masks, BLOCK)
        features = ShadowFeatures(frames, masks, flows)
        for t in random.permutation(np.flatnonzero(masks.any((1, 2))))[:FRAMES]:
            change = block_means(cv2.absdiff(frames[t], truth[t]).max(2), BLOCK)
            yield np.rint(np.dstack([*127 * features.of_frame(t), 255 * change])).clip(-127, 127)


def write_examples(examples: Callable[[Generator, Material], Iterator[np.ndarray]], usage: str) -> None:
    """The command line; `companion_examples.py` has the same."""
    parser = argparse.ArgumentParser(description=usage, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("things", type=Path)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--scenes", type=int, default=4000)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--held-out", action="store_true", help="use the clips and photos that are not trained on")
    options = parser.parse_args()
    given = material(shared_folder(options.shared), options.things, options.held_out, options.folder / "clips")
    for number in trange(options.scenes, unit="scene"):
        found = list(examples(np.random.default_rng([options.seed, number]), given))
        np.save(options.folder / f"{options.seed}_{number:05d}.npy", np.array(found, np.int8))


if __name__ == "__main__":
    write_examples(examples, __doc__)
