"""Half-transparent marks and subtitles that are imposed on clean clips, which are then the truth."""

from collections.abc import Iterable
from dataclasses import dataclass
from fractions import Fraction
from pathlib import Path

import av
import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.template import Template
from vidinpaint.numerics.morphology import bounding_box, dilate

_SUPERSAMPLING = 4
_VISIBLE = 1 / 255  # opacity that changes a pixel
_ROUGH = 8  # pixels between a mark and the rough box around it
_BT601 = 6  # by which FFmpeg converts RGB; without this tag, tall clips would be read as BT.709
WHITE = (1.0, 1.0, 1.0)


@dataclass(frozen=True)
class Imposed:
    """A mark over a whole clip.

    truth  uint8 (T, H, W, 3) RGB: the clip without it
    mark   its opacity and colour, H x W pixels
    """

    truth: np.ndarray
    mark: Template

    @property
    def mask(self) -> np.ndarray:
        """bool (H, W): the pixels that the mark changes."""
        return np.asarray(self.mark.alpha > _VISIBLE)

    @property
    def rough_box(self) -> str:
        """A box as a user would draw it, as `--mask` takes it."""
        box = bounding_box(self.mask)
        assert box is not None
        wide = box.expanded(_ROUGH, _ROUGH, self.mask.shape[1], self.mask.shape[0])
        return f"{wide.x},{wide.y},{wide.width},{wide.height}"

    def write(self, path: Path, rate: Fraction = Fraction(25)) -> None:
        """The clip with its mark, as x264 with crf 18 makes it."""
        alpha = self.mark.alpha[..., None]
        marked = (np.round((1 - alpha) * frame + alpha * 255 * self.mark.colour) for frame in self.truth)
        write_clip(path, (frame.astype(np.uint8) for frame in marked), rate, 18)


def write_clip(path: Path, frames: Iterable[np.ndarray], rate: Fraction, crf: int, preset: str = "medium") -> None:
    """Frames uint8 (H, W, 3) RGB with even sides, encoded by x264 with 4:2:0 chroma."""
    with av.open(str(path), "w") as container:
        stream = None
        for frame in frames:
            if stream is None:
                stream = container.add_stream("libx264", rate=rate, options={"crf": str(crf), "preset": preset})
                stream.height, stream.width, stream.pix_fmt = *frame.shape[:2], "yuv420p"
                stream.codec_context.colorspace = _BT601
            container.mux(stream.encode(av.VideoFrame.from_ndarray(frame, format="rgb24")))
        if stream is not None:
            container.mux(stream.encode(None))


SHAPES = ("logo", "word", "icon", "badge", "tilted", "coloured")


def shape(name: str, height: int, width: int, opacity: float, rim: bool, corner: int) -> Template:
    """One of `SHAPES`: `logo`, or another mark for a frame of height x width pixels.

    word      thin letters without anything else
    icon      a triangle in a disc, without letters
    badge     white letters on a red plate, opaque
    tilted    large tilted letters across the middle, as agencies write them over their pictures
    coloured  orange letters, as bright as most pictures
    """
    if name == "logo":
        return logo(height, width, opacity, rim, corner)
    scale = height / 480
    if name == "word":
        return _cornered(letters_of("clideo.com", 20 * scale, 400), WHITE, opacity, height, width, corner)
    if name == "coloured":
        return _cornered(letters_of("Orange", 26 * scale, 800), (0.85, 0.42, 0.1), opacity, height, width, corner)
    if name == "icon":
        size = int(40 * scale)
        disc = np.zeros((_SUPERSAMPLING * size, _SUPERSAMPLING * size), np.uint8)
        cv2.circle(disc, (len(disc) // 2, len(disc) // 2), int(0.47 * len(disc)), 255, -1, cv2.LINE_AA)
        triangle = (np.array([(0.38, 0.28), (0.38, 0.72), (0.75, 0.5)]) * len(disc)).astype(np.int32)
        cv2.fillPoly(disc, [triangle], 0, cv2.LINE_AA)
        return _cornered(_reduced(disc), WHITE, opacity, height, width, corner)
    if name == "badge":
        letters = np.pad(letters_of("LIVE", 22 * scale, 800), int(6 * scale))
        plate = np.array((0.8, 0.05, 0.1), np.float32)
        colour = plate + letters[..., None] * (1 - plate)
        return _cornered(np.ones_like(letters), colour, 1.0, height, width, corner)
    letters = letters_of("sample stock", 56 * scale, 700)
    rows, columns = letters.shape
    turn = cv2.getRotationMatrix2D((columns / 2, rows / 2), 24, 1)
    turn[:, 2] += (width - columns) / 2, (height - rows) / 2
    alpha = opacity * cv2.warpAffine(letters, turn, (width, height), flags=cv2.INTER_AREA)
    return Template(alpha, np.ones((height, width, 3), np.float32), np.zeros_like(alpha))


def letters_of(word: str, size: float, weight: int) -> np.ndarray:
    """float32 (h, w), 0 to 1: a word without margins, letters `size` pixels high, thin at a weight of 400."""
    font, many = cv2.FontFace("sans"), int(_SUPERSAMPLING * size)
    page = np.zeros((2 * many, many * (len(word) + 2), 3), np.uint8)
    cv2.putText(page, word, (many // 2, int(1.3 * many)), (255, 255, 255), font, many, weight)
    box = bounding_box(page[..., 0] > 0)
    assert box is not None
    return _reduced(page[..., 0][box.slices])


def _reduced(picture: np.ndarray) -> np.ndarray:
    rows, columns = (-(-length // _SUPERSAMPLING) for length in picture.shape)
    padded = np.zeros((rows * _SUPERSAMPLING, columns * _SUPERSAMPLING), np.float32)
    padded[: picture.shape[0], : picture.shape[1]] = picture / np.float32(255)
    return np.asarray(cv2.resize(padded, (columns, rows), interpolation=cv2.INTER_AREA))


def _cornered(
    cover: np.ndarray, colour: np.ndarray | tuple[float, ...], opacity: float, height: int, width: int, corner: int
) -> Template:
    """A mark in one of the four corners, of its cover float32 (h, w), 0 to 1, and its colour."""
    margin, (rows, columns) = height // 24, cover.shape
    top = margin if corner < 2 else height - margin - rows
    left = margin if corner % 2 == 0 else width - margin - columns
    alpha, colours = np.zeros((height, width), np.float32), np.zeros((height, width, 3), np.float32)
    box = Box(left, top, columns, rows)
    alpha[box.slices] = opacity * cover
    colours[box.slices] = colour
    return Template(alpha, colours, np.zeros_like(alpha))


def logo(height: int, width: int, opacity: float, rim: bool, corner: int) -> Template:
    """A ring and a word in one of the four corners: white, or white with a dark rim."""
    scale = height / 480
    rows, columns = int(44 * scale), int(150 * scale)
    many = _SUPERSAMPLING
    fill = np.zeros((many * rows, many * columns), np.uint8)
    size = many * scale
    cv2.circle(fill, (int(22 * size), int(22 * size)), int(13 * size), 255, max(1, int(5 * size)), cv2.LINE_AA)
    word = ("NEWS 4", "Kanal9", "VIDEO", "film.tv")[corner]
    place = int(44 * size), int(30 * size)
    cv2.putText(fill, word, place, cv2.FONT_HERSHEY_DUPLEX, 0.78 * size, 255, max(1, int(2.4 * size)), cv2.LINE_AA)
    around = dilate(fill > 127, int(1.6 * size), "disc") if rim else fill > 127
    inner, whole = (
        cv2.resize(part.astype(np.float32), (columns, rows), interpolation=cv2.INTER_AREA)
        for part in (fill > 127, around)
    )
    margin = int(20 * scale)
    top = margin if corner < 2 else height - margin - rows
    left = margin if corner % 2 == 0 else width - margin - columns
    alpha, colour = np.zeros((height, width), np.float32), np.zeros((height, width, 3), np.float32)
    box = Box(left, top, columns, rows)
    alpha[box.slices] = opacity * whole
    colour[box.slices] = (inner / np.maximum(whole, 1e-6))[..., None]
    return Template(alpha, colour, np.zeros_like(alpha))
