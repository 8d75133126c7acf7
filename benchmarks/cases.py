"""Clips and imposed masks of the benchmarks; with an imposed mask the clip itself is the truth."""

import sys
from pathlib import Path
from types import ModuleType

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import open_reader

WIDTH, HEIGHT = 432, 240
BLIND = "overlays.keep=false"  # under an imposed mask lies the truth: a logo there must not be kept


def shared_folder(path: str) -> Path:
    """The folder with development data; exits with a reason if it does not exist."""
    folder = Path(path)
    if not (folder / "data" / "clips").is_dir():
        sys.exit(f"skipped: no development clips in {folder / 'data' / 'clips'} (give --shared)")
    return folder


def clip_paths(shared: Path) -> dict[str, Path]:
    """All development clips by name."""
    folders = (shared / "data" / "clips", shared / "data" / "clips2")
    return {path.stem: path for folder in folders for path in sorted(folder.glob("*.mp4"))}


def load_clip(path: Path, frames: int, width: int = WIDTH, height: int = HEIGHT) -> np.ndarray:
    """uint8 (T, height, width, 3) RGB: the first frames of a clip, scaled; 0 keeps their own size."""
    with open_reader(path) as reader:
        pts = np.array([scanned.pts for scanned in reader.scan()], np.int64)
        pictures = []
        for t in range(min(frames, len(pts))):
            clip = reader.read(pts, t, t + 1)
            rgb = rgb_from_planes(clip, Box(0, 0, clip.width, clip.height))[0]
            if width and height and rgb.shape[:2] != (height, width):
                rgb = cv2.resize(rgb, (width, height), interpolation=cv2.INTER_AREA)
            pictures.append(np.clip(rgb * 255 + 0.5, 0, 255).astype(np.uint8))
    return np.stack(pictures)


def under_lamps(frames: np.ndarray) -> np.ndarray:
    """Frames uint8 (T, H, W, 3) with coloured light that sweeps over them in 25 frames, as on a stage."""
    y, x, channel = np.ogrid[: frames.shape[1], : frames.shape[2], :3]
    phase = (x + y / 2) * HEIGHT / frames.shape[1] / 70 + 0.8 * channel
    return np.stack([(one * (0.75 + 0.25 * np.sin(phase + t / 4))).astype(np.uint8) for t, one in enumerate(frames)])


def under_shadows(frames: np.ndarray) -> np.ndarray:
    """The same with soft, bluish shadows that cross them at 5 pixels a frame, as those of passers-by."""
    scale = frames.shape[1] / HEIGHT
    y, x = np.indices(frames.shape[1:3]) / scale

    def light(t: int) -> np.ndarray:
        shadow = abs((x - 0.4 * y + 9 * np.sin(y / 22 + t / 5) + 5 * t) % 230 - 115) < 28 + 8 * np.sin(y / 31)
        return np.asarray(1 - cv2.GaussianBlur(shadow * 1.0, (0, 0), 3 * scale)[..., None] * (0.4, 0.37, 0.32))

    return np.stack([np.rint(one * light(t)).astype(np.uint8) for t, one in enumerate(frames)])


def under_bands(frames: np.ndarray) -> np.ndarray:
    """The same with three soft bands that roll down, as a lamp on mains of 50 Hz makes them at 24 frames a second."""
    rows = np.linspace(0, 3, frames.shape[1])[:, None, None]
    lights = (0.7 + 0.3 * np.abs(np.cos(np.pi * (rows - t * 100 / 24))) for t in range(len(frames)))
    return np.stack(
        [np.rint(one * light ** np.array([0.5, 0.45, 0.4])).astype(np.uint8) for one, light in zip(frames, lights)]
    )


def out_of_focus(frames: np.ndarray) -> np.ndarray:
    """The same with a focus that is lost around frame 22, and found again."""
    sigmas = 0.1 + 2.2 * frames.shape[1] / HEIGHT * np.exp(-(((np.arange(len(frames)) - 22) / 7) ** 2))
    return np.stack([cv2.GaussianBlur(one, (0, 0), sigma) for one, sigma in zip(frames, sigmas)])


def under_cloud(frames: np.ndarray) -> np.ndarray:
    """The same with the soft edge of a cloud's shadow, which crosses them once."""
    y, x = np.indices(frames.shape[1:3])[..., None] / frames.shape[2]
    lights = (0.78 + 0.22 * np.tanh((x + 0.4 * y - edge) / 0.15) for edge in np.linspace(0.1, 1.1, len(frames)))
    return np.stack([np.rint(one * light).astype(np.uint8) for one, light in zip(frames, lights)])


def with_flashes(frames: np.ndarray) -> np.ndarray:
    """The same with a flash in every thirteenth frame, which burns out all that is bright."""
    flashed = frames.copy()
    flashed[6::13] = np.minimum(frames[6::13] * 1.8 + 10, 255)
    return flashed


DISTURBANCES = {
    "lamps": under_lamps,
    "bands": under_bands,
    "shadows": under_shadows,
    "cloud": under_cloud,
    "flashes": with_flashes,
    "focus": out_of_focus,
}


def mask_folder(clip: Path) -> Path:
    """Where the masks of a development clip are, if it has any."""
    return clip.with_name(f"{clip.stem}_mask")


def load_masks(folder: Path, frames: int) -> np.ndarray:
    """bool (T, HEIGHT, WIDTH)."""
    paths = sorted(folder.glob("*.png"))[:frames]
    masks = [cv2.imread(str(path), cv2.IMREAD_GRAYSCALE) for path in paths]
    return np.stack([cv2.resize(mask, (WIDTH, HEIGHT), interpolation=cv2.INTER_NEAREST) > 127 for mask in masks])


def static_squares(frames: int) -> np.ndarray:
    """Nine static squares, 10.6 % of the frame."""
    masks = np.zeros((frames, HEIGHT, WIDTH), bool)
    for y in (40, 120, 200):
        for x in (72, 216, 360):
            masks[:, y - 17 : y + 18, x - 17 : x + 18] = True
    return masks


def moving_shape(clips: Path, frames: int) -> np.ndarray:
    """The tennis player's outline, mirrored and shifted: a moving object's shape."""
    return np.roll(load_masks(clips / "tennis_mask", frames)[:, :, ::-1], -60, 2)


def people(clip: str, clips: Path, frames: int) -> np.ndarray:
    """bool (T, HEIGHT, WIDTH): the people of a clip, empty if their outlines are not known."""
    folder = clips / f"{clip}_mask"
    if not folder.is_dir():
        return np.zeros((frames, HEIGHT, WIDTH), bool)
    kernel = np.ones((5, 5), np.uint8)
    return np.stack([cv2.dilate(mask.astype(np.uint8), kernel) > 0 for mask in load_masks(folder, frames)])


def logo(frames: int) -> np.ndarray:
    """A small rectangle in the upper right corner, 1.9 %."""
    masks = np.zeros((frames, HEIGHT, WIDTH), bool)
    masks[:, 16:46, 360:424] = True
    return masks


def box(frames: int) -> np.ndarray:
    """A rectangle a little below the middle, where it hides a part of whatever is filmed, 3.8 %."""
    masks = np.zeros((frames, HEIGHT, WIDTH), bool)
    masks[:, 148:192, 171:261] = True
    return masks


def blob(frames: int) -> np.ndarray:
    """One ellipse in the middle, 10 %."""
    y, x = np.mgrid[:HEIGHT, :WIDTH]
    ellipse = ((y - 130) / 70) ** 2 + ((x - 200) / 48) ** 2 < 1
    return np.repeat(ellipse[None], frames, 0)


def masks_of(kind: str, clips: Path, frames: int) -> np.ndarray:
    if kind == "moving":
        return moving_shape(clips, frames)
    return {"static": static_squares, "logo": logo, "box": box, "blob": blob}[kind](frames)


def scaled_masks(masks: np.ndarray, width: int, height: int) -> np.ndarray:
    """bool (T, height, width)."""
    if masks.shape[1:] == (height, width):
        return masks
    sized = [cv2.resize(mask.view(np.uint8), (width, height), interpolation=cv2.INTER_NEAREST) for mask in masks]
    return np.stack(sized).view(bool)


def load_prototype(shared: Path) -> ModuleType:
    """The prototype that the project started from, as a module."""
    sys.path.insert(0, str(shared / "prototype"))
    import propagation  # type: ignore[import-not-found]

    return propagation
