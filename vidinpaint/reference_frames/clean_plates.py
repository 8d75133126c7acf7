"""Clean plates: pictures of the place without what is removed, given by the user, used as frames of the shot.

A painted frame of the clip, or a photograph taken from about the same place. It is aligned and brought to the exposure
of each frame as any other reference frame is.
"""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from pathlib import Path

import cv2
import numpy as np

from vidinpaint.core.errors import ImageError, SettingError
from vidinpaint.core.orientation import Turn
from vidinpaint.core.phrases import quoted
from vidinpaint.core.times import parse_time
from vidinpaint.numerics.image_decoding import decode_upright
from vidinpaint.reference_frames.alignment import ShotFrame

REMEDY = "Give a picture of the empty place, such as a frame from `vidinpaint frame` with the object painted out."
NOISE_KERNEL = np.array([[1, -2, 1], [-2, 4, -2], [1, -2, 1]], np.float32)
"""Sees noise, hardly edges (Immerkaer 1996, Fast Noise Variance Estimation)."""
NOISE_GAIN = 6.0  # of the kernel for white noise
SMOOTHING = 0.5  # of the excess of noise; more takes fine texture, such as asphalt, away with it


@dataclass(frozen=True)
class CleanPlate:
    """path: of a picture; time: seconds, as a player shows the time, of the shot that it belongs to. None: of all."""

    path: Path
    time: Fraction | None = None


def parse_plates(text: str) -> list[CleanPlate]:
    """The plates of a setting: one a line, FILE or FILE@TIME. Raises SettingError for a time that is none."""
    return [_parse(line.strip()) for line in text.splitlines() if line.strip()]


def _parse(line: str) -> CleanPlate:
    path, at, time = line.rpartition("@")
    if not at or Path(line).exists():
        return CleanPlate(Path(line))
    return CleanPlate(Path(path), parse_time(time))


def plate_frame(plate: CleanPlate, number: int, width: int, height: int, turn: Turn, noise: float) -> ShotFrame:
    """A plate as a frame of a shot, with this number, for stored frames of width x height pixels.

    turn    what players do with the stored frames; the plate is upright
    noise   standard deviation of the noise of the clip, 0 to 1; a plate with more is smoothed
    Raises SettingError for a file that is no picture.
    """
    pixels = np.ascontiguousarray(turn.inverse()(read_plate(plate.path)))
    fitted, mask = _fitted(_smoothed(pixels, noise), width, height)
    return replace(ShotFrame.of(number, fitted, mask), is_plate=True)


def read_plate(path: Path) -> np.ndarray:
    """The picture, upright, float32 (H, W, 3) RGB in [0, 1]. Raises SettingError for a file that is none."""
    try:
        picture = decode_upright(np.fromfile(path, np.uint8), repr(str(path)))
    except ImageError as error:
        raise SettingError(f"a clean plate: {error.expected}", error.actual, error.remedy) from error
    except OSError as error:
        reason = (error.strerror or "unreadable").lower()
        raise SettingError("a clean plate", f"{quoted(path)} ({reason})", REMEDY) from error
    return _rgb(picture)


def noise_of(pixels: np.ndarray) -> float:
    """Standard deviation of the noise of a picture float32 (H, W, 3) in [0, 1]."""
    grey = cv2.cvtColor(pixels, cv2.COLOR_RGB2GRAY)
    response = np.abs(cv2.filter2D(grey, -1, NOISE_KERNEL))
    return float(np.median(response) / 0.6745 / NOISE_GAIN)


def _rgb(picture: np.ndarray) -> np.ndarray:
    """float32 (H, W, 3) in [0, 1] of a decoded picture, grey or BGR, with or without alpha."""
    white = 1.0 if picture.dtype.kind == "f" else float(np.iinfo(picture.dtype).max)
    levels = picture.astype(np.float32) / np.float32(white)
    if levels.ndim == 2:
        return np.repeat(levels[..., None], 3, axis=2)
    return np.ascontiguousarray(levels[..., 2::-1])


def _smoothed(pixels: np.ndarray, noise: float) -> np.ndarray:
    """With about as much noise as the clip: a plate's noise would stand still, and be seen."""
    own = noise_of(pixels)
    if own <= 1.5 * noise:
        return pixels
    eight_bit = np.rint(np.clip(pixels, 0, 1) * 255).astype(np.uint8)
    strength = SMOOTHING * 255 * float(np.sqrt(own**2 - noise**2))
    smooth = cv2.fastNlMeansDenoisingColored(eight_bit, None, strength, strength, 5, 15)
    return smooth.astype(np.float32) / np.float32(255)


def _fitted(pixels: np.ndarray, width: int, height: int) -> tuple[np.ndarray, np.ndarray]:
    """The picture in the middle of a frame, as large as it fits, and bool (H, W), True where the frame stays empty."""
    scale = min(width / pixels.shape[1], height / pixels.shape[0])
    size = min(width, round(pixels.shape[1] * scale)), min(height, round(pixels.shape[0] * scale))
    scaled = cv2.resize(pixels, size, interpolation=cv2.INTER_AREA if scale < 1 else cv2.INTER_CUBIC)
    left, top = (width - size[0]) // 2, (height - size[1]) // 2
    frame, mask = np.zeros((height, width, 3), np.float32), np.ones((height, width), bool)
    region = np.s_[top : top + size[1], left : left + size[0]]
    frame[region], mask[region] = np.clip(scaled, 0, 1), False
    return frame, mask


def plates_of_shot(plates: Sequence[CleanPlate], start: Fraction, stop: Fraction) -> list[CleanPlate]:
    """Those that a shot may use that a player shows from `start` to `stop` seconds."""
    return [plate for plate in plates if plate.time is None or start <= plate.time < stop]
