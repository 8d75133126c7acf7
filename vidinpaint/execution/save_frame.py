"""`save_frame`: writes the frame of a clip that a player shows at a time, to be painted on."""

from fractions import Fraction
from pathlib import Path

import numpy as np

from vidinpaint.core.errors import ClipError, OutputError
from vidinpaint.numerics.image_files import write_rgb
from vidinpaint.video.arrays.writer import rgb8
from vidinpaint.video.atomic_output import atomic_output, check_output
from vidinpaint.video.containers.muxing_errors import output_errors
from vidinpaint.video.readers import Reader, open_reader

SUFFIXES = (".png", ".tif", ".tiff")
ROUNDING = Fraction(1, 1000)  # second: players show times with three digits


def save_frame(clip: str | Path, time: Fraction, output: str | Path, rate: Fraction, overwrite: bool) -> Fraction:
    """Write the frame upright, with 8 bits, to a PNG or TIFF; returns the seconds at which a player begins to show it.

    rate   frames per second of a folder
    After the clip's end, that is its last frame. Raises ClipError for a clip that cannot be read, and OutputError for
    an output that cannot be written.
    """
    path = Path(output)
    if path.suffix.lower() not in SUFFIXES:
        raise OutputError("a picture without loss, .png or .tif", repr(path.name), "Give it one of these suffixes.")
    check_output(path, str(clip), overwrite)
    for start in (max(Fraction(0), time - 1), None):  # the second before tells, unless frames last longer
        try:
            with open_reader(clip, start, time + ROUNDING, rate, strict=False) as reader:
                found, shown_at = _last_frame(reader)
        except ClipError:
            if start is None:
                raise
            continue
        with atomic_output(path) as temporary, output_errors(path):
            write_rgb(temporary, found)
        return shown_at
    raise AssertionError("the last attempt returns or raises")


def _last_frame(reader: Reader) -> tuple[np.ndarray, Fraction]:
    """The last frame of the reader's range, uint8 (H, W, 3) RGB, upright, and when a player shows it."""
    pts = np.array([frame.pts for frame in reader.scan()], np.int64)
    picture = rgb8(reader.read(pts, len(pts) - 1, len(pts)))[0]
    seconds = (int(pts[-1]) - reader.locate(pts).zero) * reader.info.time_base
    return np.ascontiguousarray(reader.info.turn(picture)), seconds
