"""One of two who go together is removed, and the other one must stay: results where the truth is known.

    python benchmarks/companions.py build/things [--seed 0] [--part 0/2] [--set STAGE.KEY=VALUE ...]

The folder is that of `tracked_things.py`. Each of its real people, animals and cars gets a companion, cut out of
another clip, who goes along before or behind it. Prints a Markdown table: PSNR in dB, deep feature distance and warping
error under the masks and beside them, and seconds.
"""

import argparse
import time
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from objects import table
from quality import measure
from tqdm import tqdm
from tracked_things import Thing, load_things

import vidinpaint
from vidinpaint.numerics.morphology import centre_of_mass, dilate
from vidinpaint.numerics.resampling import shrunk

FRAMES, WIDTH, HEIGHT = 32, 432, 320  # at most
MAX_SHARE, MAX_AREA = 0.15, 5000  # of the frame, that a real thing covers; pixels of its companion
CUT_OUT = (
    "breakdance-drawn", "camel-drawn", "old_street-0-123", "stage_bilibili-0-279", "tennis-0-156", "tennis_atp-0-728",
    "vtest-0-250", "vtest-0-640",
)  # fmt: skip
BESIDE = 8  # pixels around the masks that are measured, too


class Case(NamedTuple):
    """given, truth uint8 (T, H, W, 3); bool (T, H, W): the masks of who goes, and who stays."""

    given: np.ndarray
    masks: np.ndarray
    truth: np.ndarray
    staying: np.ndarray


def framed(thing: Thing) -> Thing:
    """In small frames: a large thing is shrunk, the surroundings of a small one are cut out."""
    frames, masks = (np.ascontiguousarray(each[:FRAMES]) for each in thing)
    if masks.mean() > 0.015:
        both = np.stack([shrunk(np.dstack(one), WIDTH) for one in zip(frames, masks)])
        return Thing(both[..., :3].copy(), both[..., 3] > 0)
    size = np.array([WIDTH, HEIGHT])
    corner = np.minimum(centre_of_mass(masks.any(0)) + size / 2, masks.shape[:0:-1]) - size
    x, y = np.maximum(corner, 0).astype(int)
    return Thing(*(each[:, y : y + HEIGHT, x : x + WIDTH].copy() for each in (frames, masks)))


def way_of(masks: np.ndarray, degree: int) -> np.ndarray:
    """float64 (T, 2): their centres, smoothed."""
    times, seen = np.linspace(-1, 1, len(masks)), masks.any((1, 2))
    return np.vander(times, degree + 1) @ np.polyfit(times[seen], [*map(centre_of_mass, masks[seen])], degree)


def accompanied(real: Thing, other: Thing, random: np.random.Generator) -> Case:
    """The two drift together or apart; half of all masks are exact, the others a little wider."""
    area, size = min(MAX_AREA, real.masks.sum((1, 2)).mean() * random.uniform(0.7, 1.5)), real.masks.shape[:0:-1]
    scale, way = np.sqrt(area / other.masks.sum((1, 2)).mean()), way_of(real.masks, 3)
    touching = (real.masks.any(1).sum(1).mean() + scale * other.masks.any(1).sum(1).mean()) / 2
    way[:, 0] += np.sign(size[0] / 2 - way[:, 0].mean()) * touching * np.linspace(*random.uniform(0.3, 1, 2), len(way))
    given, masks, is_behind = real.frames.copy(), np.zeros_like(real.masks), random.random() < 0.5
    centres, last = way_of(other.masks, 5), len(other.masks) - 1
    for t, frame in enumerate(given):
        own = last - abs(last - t)
        both = np.dstack([other.frames[own], other.masks[own]]).astype(np.float32)
        move = np.column_stack([scale * np.eye(2), way[t] - scale * centres[own]])
        moved = cv2.warpAffine(cv2.GaussianBlur(both, (0, 0), 0.35 / scale), move, size)
        masks[t] = (moved[..., 3] > 0.5) & ~(real.masks[t] & is_behind)
        opacity = cv2.GaussianBlur(masks[t].astype(np.float32), (0, 0), 0.7)[..., None]
        frame[:] = np.rint(frame + opacity * (moved[..., :3] - frame))
    return Case(given, dilate(masks, int(random.choice((0, 3)))), *real)


def cases(folder: Path, seed: int, part: slice = slice(None)) -> Iterator[tuple[str, Case]]:
    things = load_things(folder / "clips")
    names = [name for name, (_, masks) in things.items() if masks.mean() < MAX_SHARE and masks.any((1, 2)).all()]
    for number, name in [*enumerate(names)][part]:
        random = np.random.default_rng((seed, number))
        other = random.choice([one for one in CUT_OUT if one in things and one.split("-")[0] != name.split("-")[0]])
        yield name, accompanied(framed(things[name]), things[other], random)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--part", default="0/1", help="for several processes")
    parser.add_argument("--set", action="append", default=[])
    options = parser.parse_args()
    (part, parts), rows = map(int, options.part.split("/")), {}
    for name, case in tqdm(cases(options.folder, options.seed, slice(part, None, parts)), unit="case"):
        start = time.perf_counter()
        result = vidinpaint.inpaint(case.given, case.masks, settings=options.set)
        figures = {"seconds": time.perf_counter() - start} | measure(result, case.truth, dilate(case.masks, BESIDE))
        rows[name] = {key: float(figures[key]) for key in ("psnr", "deep", "warp_error_ratio", "seconds")}
    print(table(rows))


if __name__ == "__main__":
    main()
