"""Shadows, clean plates and missing masks, where the truth is known: real clips with something laid over them.

    python benchmarks/mask_care.py [--shared ../shared] [--parts steady,changing,plates,missing] [--sheets FOLDER]

steady   An object and its soft shadow (gain 0.5 to 0.8) move over a clip; only the object is masked. `gain` is how much
         `--shadows` lowers the error in the shadow; `elsewhere` the share of all other pixels that it changes visibly.
changing The same with a shadow that has the object's own outline.
plates   A box that stays, and the first frame as a clean plate: shifted by 6 pixels, 10 % brighter and noisy. `gain` is
         that of hole PSNR, `best` what the first frame itself would gain: it does not show what moves.
missing  The object of one clip moves over another one; half of its masks are left out at random. `loss` is that of
         PSNR in the object.

All in decibels. Writes benchmarks/results/mask_care.json and prints the tables.
"""

import argparse
import json
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import cv2
import numpy as np
from cases import HEIGHT, WIDTH, clip_paths, load_clip, load_masks, shared_folder
from contact_sheet import contact_sheet
from tqdm import tqdm

import vidinpaint
from vidinpaint.numerics.morphology import dilate

RESULTS = Path(__file__).parent / "results" / "mask_care.json"
FRAMES = 32
GROUNDS = ("coast_drone", "street_static", "kitten_pattern", "reef", "stage_bilibili", "old_street", "coffee", "cups")
OBJECTS = ("soapbox", "drift_straight", "breakdance", "camel")
STILL = (
    "street_static",
    "old_street",
    "tennis_atp",
    "baby_clideo",
    "onepiece_sub",
    "breakdance",
    "dogs_jump",
    "ui_screen",
)
VISIBLE = 12  # levels of 255

Clips = dict[str, Path]
Outcome = tuple[dict[str, float], dict[str, np.ndarray], np.ndarray]
"""Figures, and for a contact sheet: clips uint8 (T, H, W, 3) by name, and the region bool (T, H, W) that matters."""


def psnr(result: np.ndarray, truth: np.ndarray, where: np.ndarray) -> float:
    return float(10 * np.log10(255**2 / max(np.square(result[where] - truth[where].astype(float)).mean(), 1e-3)))


def crossing_object(clips: Clips, number: int) -> tuple[np.ndarray, np.ndarray]:
    """Pixels and masks of a real object, in smaller size, that moves from left to right."""
    path = clips[OBJECTS[number % len(OBJECTS)]]
    frames, masks = load_clip(path, FRAMES), load_masks(path.with_name(f"{path.stem}_mask"), FRAMES).view(np.uint8)
    moves = [np.array([[0.6, 0, 4.0 * t + 10], [0, 0.6, 30]]) for t in range(FRAMES)]
    moved = [[cv2.warpAffine(*one, (WIDTH, HEIGHT)) for one in zip(each, moves)] for each in (frames, masks)]
    return np.stack(moved[0]), np.stack(moved[1]) > 0


def ellipse(mask: np.ndarray) -> np.ndarray:
    """float32 (H, W), 0 to 1: an ellipse with a soft edge, below the centre of a mask and to its right."""
    rows, columns = np.nonzero(mask)
    centre = round(columns.mean()) + 20, round(rows.mean()) + 30
    shadow = cv2.ellipse(np.zeros(mask.shape, np.float32), centre, (48, 20), 15, 0, 360, 1, -1)
    return cv2.GaussianBlur(shadow, (0, 0), 3)


def outline(mask: np.ndarray) -> np.ndarray:
    """float32 (H, W), 0 to 1: the mask itself with a soft edge, moved to the lower right."""
    moved = cv2.warpAffine(mask.astype(np.float32), np.array([[1.0, 0, 22], [0, 1, 16]]), (WIDTH, HEIGHT))
    return cv2.GaussianBlur(moved, (0, 0), 4)


def shadows(shadow_of: Callable[[np.ndarray], np.ndarray], clips: Clips, number: int) -> Outcome:
    truth, (pixels, masks) = load_clip(clips[GROUNDS[number]], FRAMES), crossing_object(clips, number)
    shadow, gain = np.stack([shadow_of(mask) for mask in masks]), np.linspace(0.5, 0.8, len(GROUNDS))[number]
    given = np.where(masks[..., None], pixels, np.rint(truth * (1 - (1 - gain) * shadow[..., None])).astype(np.uint8))
    result = vidinpaint.inpaint(given, masks, shadows=True)
    dark, elsewhere = (shadow > 0.1) & ~masks, ~dilate(masks | (shadow > 0.01), 8)
    changed = np.abs(result[elsewhere].astype(int) - truth[elsewhere]).max(1) > VISIBLE
    figures = {"gain": psnr(result, truth, dark) - psnr(given, truth, dark), "elsewhere, %": 100 * changed.mean()}
    return figures, {"given": given, "result": result, "truth": truth}, masks | dark


def plates(clips: Clips, number: int) -> Outcome:
    truth, masks = load_clip(clips[STILL[number]], FRAMES), np.zeros((FRAMES, HEIGHT, WIDTH), bool)
    masks[:, 24:74, 320:400] = True
    plate = cv2.warpAffine(
        truth[0], np.array([[1.0, 0, 5], [0, 1, -3]]), (WIDTH, HEIGHT), borderMode=cv2.BORDER_REFLECT
    )
    plate = np.clip(1.1 * plate + np.random.default_rng(number).normal(0, 4, plate.shape), 0, 255)
    with tempfile.TemporaryDirectory() as folder:
        cv2.imwrite(f"{folder}/plate.png", np.rint(plate[..., ::-1]).astype(np.uint8))
        result = vidinpaint.inpaint(truth, masks, clean_plate=f"{folder}/plate.png")
    without = vidinpaint.inpaint(truth, masks)
    before, first = psnr(without, truth, masks), np.broadcast_to(truth[0], truth.shape)
    figures = {"gain": psnr(result, truth, masks) - before, "best": psnr(first, truth, masks) - before}
    return figures, {"without": without, "with the plate": result, "truth": truth}, masks


def missing(clips: Clips, number: int) -> Outcome:
    truth, (pixels, masks) = load_clip(clips[GROUNDS[number]], FRAMES), crossing_object(clips, number)
    given, some = np.where(masks[..., None], pixels, truth), masks.copy()
    some[np.random.default_rng(number).permutation(FRAMES)[: FRAMES // 2]] = False
    whole, result = vidinpaint.inpaint(given, masks), vidinpaint.inpaint(given, some)
    figures = {"all masks": psnr(whole, truth, masks), "loss": psnr(whole, truth, masks) - psnr(result, truth, masks)}
    return figures, {"given": given, "all masks": whole, "half of them": result}, masks


PARTS: dict[str, tuple[Callable[[Clips, int], Outcome], tuple[str, ...]]] = {
    "steady": (partial(shadows, ellipse), GROUNDS),
    "changing": (partial(shadows, outline), GROUNDS),
    "plates": (plates, STILL),
    "missing": (missing, GROUNDS),
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--parts", default=",".join(PARTS))
    parser.add_argument("--sheets", type=Path)
    options = parser.parse_args()
    clips = clip_paths(shared_folder(options.shared))
    for part in options.parts.split(","):
        (measure, names), rows = PARTS[part], {}
        for number, name in enumerate(tqdm(names, part, unit="clip")):
            figures, results, region = measure(clips, number)
            rows[name] = {column: round(float(value), 2) for column, value in figures.items()}
            if options.sheets:
                contact_sheet(options.sheets / f"{part}_{name}.png", results, region)
        earlier = json.loads(RESULTS.read_text()) if RESULTS.exists() else {}
        RESULTS.write_text(json.dumps(earlier | {part: rows}, indent=1) + "\n")
        print(f"\n| {part} | {' | '.join(figures)} |\n|---|{'---:|' * len(figures)}")
        for name, row in rows.items():
            print(f"| {name} | {' | '.join(f'{value:.2f}' for value in row.values())} |")


if __name__ == "__main__":
    main()
