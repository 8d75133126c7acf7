"""Masks that miss the tip of an object, and complete ones, without and with the search for remnants.

    python benchmarks/remnants.py [--shared ../shared] [--seed 0] [CLIP ...]

The scenes and figures are those of `objects.py`. The tip is the highest part of the object, such as a head or a foot.
"""

import argparse
from pathlib import Path

import numpy as np
from cases import clip_paths, load_clip, shared_folder
from objects import FRAMES, GROUNDS, OBJECTS, figures, scene, table
from tqdm import tqdm

import vidinpaint

TIP = 10  # pixels


def without_tip(mask: np.ndarray) -> np.ndarray:
    (y, x), (rows, columns) = np.argwhere(mask)[0], np.indices(mask.shape)
    return mask & (np.hypot(rows - y, columns - x) > TIP)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", type=Path, help="other grounds than the development clips")
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    paths = clip_paths(shared_folder(options.shared))
    rows: dict[str, dict[str, dict[str, float]]] = {}
    for seed, clip in enumerate(tqdm(options.clips or [paths[name] for name in GROUNDS], unit="clip"), options.seed):
        truth = load_clip(clip, FRAMES)
        case = scene(truth, paths[OBJECTS[seed % len(OBJECTS)]], seed)
        for kind, masks in {"tip missed": np.stack([*map(without_tip, case.masks)]), "complete": case.masks}.items():
            off, on = (
                figures(vidinpaint.inpaint(case.given, masks, settings={"remnants": {"on": is_on}}), truth, case)
                for is_on in (False, True)
            )
            row = {label: one[name] for name in on for label, one in ((name, off), (f"{name}, with it", on))}
            rows.setdefault(kind, {})[clip.stem] = row
    for kind, cases in rows.items():
        print(kind, table(cases), sep="\n\n", end="\n\n")


if __name__ == "__main__":
    main()
