"""Object removal where the truth is known: real objects, cut out of their clips, move over other real clips.

    python benchmarks/objects.py [--shared ../shared] [--sheets FOLDER]

Unlike an imposed mask, an object has a soft edge beyond its mask, and every second one casts a shadow on the ground; so
the steps run that only real removals need. For every case: PSNR in dB and deep feature distance over the object and its
shadow; the pixels of the shadow that stay, and those elsewhere that change visibly, in per cent of the object's; frames
a second. Writes benchmarks/results/objects.json and prints a Markdown table.
"""

import argparse
import json
import time
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np
from cases import WIDTH, clip_paths, load_clip, load_masks, scaled_masks, shared_folder
from contact_sheet import contact_sheet
from tqdm import tqdm

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance
from vidinpaint.numerics.morphology import dilate

RESULTS = Path(__file__).parent / "results" / "objects.json"
FRAMES = 32
OBJECTS = ("soapbox", "breakdance", "camel", "dogs_jump", "schoolgirls", "car_roundabout", "drift_straight")
GROUNDS = (
    "coast_drone", "old_street", "street_static", "reef", "kite_surf", "soapbox", "fountain_shutter", "camel",
    "kitten_pattern", "drift_straight", "holland_film", "tennis_atp", "stage_bilibili", "car_roundabout",
)  # fmt: skip
AREA = 0.05  # of the frame, that an object covers
VISIBLE = 12  # levels of 255
EVERY = 3  # frames from one that is measured to the next


class Scene(NamedTuple):
    """given uint8 (T, H, W, 3); bool (T, H, W): masks, which the pipeline gets, and all that is not the ground."""

    given: np.ndarray
    masks: np.ndarray
    covered: np.ndarray


def scene(ground: np.ndarray, path: Path, number: int) -> Scene:
    """The object of a clip that has masks, over frames uint8 (T, H, W, 3); odd numbers have a shadow.

    Over more than `FRAMES`, it plays forward and backward, and takes all of them for the same way.
    """
    random = np.random.default_rng(number)
    played, size = np.pad(np.arange(FRAMES), (0, len(ground) - FRAMES), "reflect"), ground.shape[2:0:-1]
    masks = scaled_masks(load_masks(path.with_name(f"{path.stem}_mask"), FRAMES), *size)
    pixels, masks = _moved(load_clip(path, FRAMES, *size)[played], masks[played], random)
    slant, length = random.uniform((0.3, 0.15), (0.9, 0.35)) * random.choice((-1, 1), 2)
    depth, blur = random.uniform((0.3, 0.8), (0.65, 2.5))
    shadow = number % 2 * np.stack([cv2.GaussianBlur(_flattened(mask, slant, length), (0, 0), blur) for mask in masks])
    opacity = np.stack([cv2.GaussianBlur(dilate(mask, 1).astype(np.float32), (0, 0), 0.7) for mask in masks])
    darkened = ground * (1 - depth * shadow[..., None])
    given = np.rint(darkened + opacity[..., None] * (pixels - darkened)).astype(np.uint8)
    return Scene(given, masks, (opacity > 0.1) | (shadow > 0.2))


def _moved(frames: np.ndarray, masks: np.ndarray, random: np.random.Generator) -> tuple[np.ndarray, np.ndarray]:
    """Both, scaled to `AREA`, and shifted so that the object goes across the middle of the frame."""
    scale, speed = min(1.0, np.sqrt(AREA / masks.mean())), random.uniform(2, 5) * random.choice((-1, 1))
    y, x = np.argwhere(masks.any(0)).mean(0)
    count, height, width = masks.shape
    left, top, way = width / 2 - scale * x, height / 2 - scale * y, speed * FRAMES * width / WIDTH
    moves = [np.array([[scale, 0, left + way * (t / count - 0.5)], [0, scale, top]]) for t in range(count)]
    pixels, shares = (
        np.stack([cv2.warpAffine(*one, (width, height)) for one in zip(each.astype(np.float32), moves)])
        for each in (frames, masks)
    )
    return pixels, shares > 0.5


def _flattened(mask: np.ndarray, slant: float, length: float) -> np.ndarray:
    """float32 (H, W): the outline of a mask, laid on the ground; slant and length are relative to its height."""
    foot = np.flatnonzero(mask.any(1))[-1] + 3
    laid = np.array([[1, -slant, slant * foot], [0, length, (1 - length) * foot]])
    return cv2.warpAffine(mask.astype(np.float32), laid, mask.shape[::-1])


def figures(result: np.ndarray, truth: np.ndarray, case: Scene) -> dict[str, float]:
    metrics = evaluate(result[::EVERY], truth[::EVERY], case.covered[::EVERY], [DeepFeatureDistance()])
    wrong, untouched = np.abs(result - truth.astype(int)).max(-1) > VISIBLE, (result == case.given).all(-1)
    return {
        "PSNR, dB": metrics.psnr_masked or 0.0,
        "feature distance": metrics.deep_feature_distance or 0.0,
        "left, %": 100 * (wrong & untouched).sum() / case.masks.sum(),
        "changed elsewhere, %": 100 * (wrong & ~case.covered).sum() / case.masks.sum(),
    }


def mean_row(rows: list[dict[str, float]]) -> dict[str, float]:
    return {name: float(np.mean([row[name] for row in rows])) for name in rows[0]}


def table(rows: dict[str, dict[str, float]]) -> str:
    names = list(next(iter(rows.values())))
    rows = rows | {"mean": mean_row([*rows.values()])}
    lines = [["case", *names], ["---"] * (len(names) + 1)]
    lines += [[case, *(f"{value:.3g}" for value in row.values())] for case, row in rows.items()]
    return "\n".join(f"| {' | '.join(line)} |" for line in lines)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--sheets", type=Path, help="a folder for contact sheets")
    options = parser.parse_args()
    paths, rows = clip_paths(shared_folder(options.shared)), {}
    for number, name in enumerate(tqdm(GROUNDS, unit="case")):
        truth, thing = load_clip(paths[name], FRAMES), OBJECTS[number % len(OBJECTS)]
        case, start = scene(truth, paths[thing], number), time.perf_counter()
        result = vidinpaint.inpaint(case.given, case.masks)
        speed = {"frames a second": FRAMES / (time.perf_counter() - start)}
        rows[f"{thing}{' with shadow' * (number % 2)} over {name}"] = figures(result, truth, case) | speed
        if options.sheets:
            clips = {"given": case.given, "result": result, "truth": truth}
            contact_sheet(options.sheets / f"{name}.png", clips, case.covered)
    RESULTS.write_text(json.dumps(rows, indent=1) + "\n")
    print(table(rows))


if __name__ == "__main__":
    main()
