"""Real removals again, with the clip or its masks changed as users' are: the result should change in the same way.

    python benchmarks/variations.py [--shared ../shared] [--clips camel,soapbox] [--sheets FOLDER]

A real object has no truth. So the result of the clip as it is, which was looked at, stands in for it: the figure is the
PSNR in decibels between that result, varied, and the result of the varied clip, with all differences of the frames
counted over the area of the masks. It falls by ten decibels where smoke, a shadow or a bent fence appear.
Writes benchmarks/results/variations.json and prints the table.
"""

import argparse
import json
import tempfile
from collections.abc import Callable
from itertools import product
from pathlib import Path

import av
import cv2
import numpy as np
from cases import HEIGHT, WIDTH, clip_paths, load_clip, load_masks, shared_folder, under_bands
from contact_sheet import contact_sheet
from tqdm import tqdm

import vidinpaint
from vidinpaint.numerics.morphology import dilate

RESULTS = Path(__file__).parent / "results" / "variations.json"
CLIPS, FRAMES = "camel,car_roundabout,drift_straight,soapbox", 80
Change = Callable[[np.ndarray], np.ndarray]


def same(values: np.ndarray) -> np.ndarray:
    return values


def hulls(masks: np.ndarray) -> np.ndarray:
    drawn = masks.astype(np.uint8)
    for mask in drawn:
        outlines, _ = cv2.findContours(mask, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)
        cv2.drawContours(mask, [cv2.convexHull(one) for one in outlines], -1, 1, cv2.FILLED)
    return drawn > 0


def with_specks(masks: np.ndarray) -> np.ndarray:
    return np.asarray(masks | dilate(np.random.default_rng(0).random(masks.shape) < 4e-5, 1))


def between_bars(values: np.ndarray) -> np.ndarray:
    return np.pad(values[:, 24:-24], [(0, 0), (24, 24), *[(0, 0)] * (values.ndim - 2)])


def shaken(values: np.ndarray) -> np.ndarray:
    """Every frame is turned by about a degree, and shifted by 3 pixels."""
    moved = []
    for picture, (angle, x, y) in zip(values, np.random.default_rng(0).normal(0, (1, 3, 3), (len(values), 3))):
        motion = cv2.getRotationMatrix2D((WIDTH / 2, HEIGHT / 2), angle, 1.1) + np.array([[0, 0, x], [0, 0, y]])
        moved.append(cv2.warpAffine(picture.view(np.uint8), motion, (WIDTH, HEIGHT), borderMode=cv2.BORDER_REFLECT))
    return np.stack(moved).astype(values.dtype)


def hazy(frames: np.ndarray) -> np.ndarray:
    return (0.45 * frames + 90).astype(np.uint8)


def vignetted(frames: np.ndarray) -> np.ndarray:
    y, x = np.meshgrid(np.linspace(-1, 1, HEIGHT), np.linspace(-1, 1, WIDTH), indexing="ij")
    return np.asarray(frames * (1 - 0.17 * (x**2 + y**2))[..., None], np.uint8)


def compressed(frames: np.ndarray) -> np.ndarray:
    with tempfile.TemporaryDirectory() as folder:
        path, (height, width) = Path(folder) / "clip.mp4", frames.shape[1:3]
        with av.open(str(path), "w") as container:
            stream = container.add_stream("libx264", 24, {"crf": "26"}, width=width, height=height)
            for frame in (*(av.VideoFrame.from_ndarray(one, "rgb24") for one in frames), None):
                container.mux(stream.encode(frame))
        return load_clip(path, len(frames), width, height)


def captioned(frames: np.ndarray) -> np.ndarray:
    """White letters with a black edge, at the height of the objects' feet."""
    written = frames.copy()
    for frame, (level, thickness) in product(written, ((0, 3), (255, 1))):
        cv2.putText(frame, "This caption stays where it is", (70, 188), 0, 0.6, (level,) * 3, thickness, cv2.LINE_AA)
    return written


def trunks(frames: int) -> tuple[np.ndarray, np.ndarray]:
    """uint8 (T, H, W, 3) and bool (T, H, W): bark, and where trunks with it sweep by at 11 pixels a frame."""
    y, x = np.mgrid[:HEIGHT, : WIDTH + 11 * frames]
    noise = cv2.GaussianBlur(np.random.default_rng(0).normal(0, 1.2, x.shape), (0, 0), sigmaX=1, sigmaY=2.5)
    bark, stands = np.uint8(np.clip(1 + noise[..., None], 0, 3) * (75, 62, 50)), (x + 80 + y // 12) % 330 < 24
    return tuple(np.stack([each[:, 11 * t : 11 * t + WIDTH] for t in range(frames)]) for each in (bark, stands))


def behind_trunks(frames: np.ndarray) -> np.ndarray:
    bark, stands = trunks(len(frames))
    return np.where(stands[..., None], bark, frames)


VARIATIONS: dict[str, tuple[Change, Change]] = {
    "masks 4 pixels wider": (same, lambda masks: dilate(masks, 4)),
    "masks 8 pixels wider": (same, lambda masks: dilate(masks, 8)),
    "polygons": (same, hulls),
    "specks in the masks": (same, with_specks),
    "masks 2 pixels out of place": (same, lambda masks: np.roll(masks, (1, 2), (1, 2))),
    "a caption": (captioned, same),
    "trunks in front": (behind_trunks, lambda masks: masks & ~trunks(len(masks))[1]),
    "black bars": (between_bars, between_bars),
    "a camera that shakes and rolls": (shaken, shaken),
    "haze": (hazy, same),
    "more vignetting": (vignetted, same),
    "rolling bands": (under_bands, same),
    "H.264 at crf 26": (compressed, same),
}
"""How the frames change, and how the masks do."""


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default=CLIPS)
    parser.add_argument("--sheets", type=Path)
    options = parser.parse_args()
    paths, names = clip_paths(shared_folder(options.shared)), options.clips.split(",")
    rows: dict[str, dict[str, float]] = {variation: {} for variation in VARIATIONS}
    for name in names:
        frames, masks = load_clip(paths[name], FRAMES), load_masks(paths[name].with_name(f"{name}_mask"), FRAMES)
        usual = vidinpaint.inpaint(frames, masks)
        for variation, (of_frames, of_masks) in tqdm(VARIATIONS.items(), name, unit="variation"):
            given, varied, expected = of_frames(frames), of_masks(masks), of_frames(usual)
            result = vidinpaint.inpaint(given, varied)
            error = np.square(result.astype(np.float32) - expected).sum() / (3 * masks.sum())
            rows[variation][name] = round(float(10 * np.log10(255**2 / max(error, 1))), 1)
            if options.sheets:
                shown = {"given": given, "result": result, "expected": expected}
                contact_sheet(options.sheets / f"{name} {variation}.png", shown, varied)
    RESULTS.write_text(json.dumps(rows, indent=1) + "\n")
    print(f"\n| variation | {' | '.join(names)} |\n|---|{'---:|' * len(names)}")
    for variation, row in rows.items():
        print(f"| {variation} | {' | '.join(map(str, row.values()))} |")


if __name__ == "__main__":
    main()
