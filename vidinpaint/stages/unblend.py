"""Unblend, CropUnknown, CropUnblended, FuseUnblended: half-transparent marks undone, and only the rest inpainted."""

from dataclasses import dataclass
from itertools import pairwise, product
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.dis import Dis
from vidinpaint.marks.estimated_mark import MARGIN
from vidinpaint.marks.fusion import fuse
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.marks.restoration import restore
from vidinpaint.marks.unblended import Part, Unblended
from vidinpaint.marks.unblending import OPAQUE, opaque_part, unblend
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.threads import frame_by_frame, in_threads, stacked
from vidinpaint.propagation.exposure import Levels
from vidinpaint.video.pixels.colour import rgb_from_planes

TRUSTED = 0.6  # confidence up to which a template may leave traces, so that its mark counts as opaque
FAINT = 0.62  # opacity up to which un-blending tells more than other frames do
WHOLE, PIECE = 200_000, 360  # pixels of a mark's box, and of the side of the pieces of a larger one; they bound memory


@dataclass(frozen=True)
class Unblend:
    """Undoes the blend of the marks in a crop of a window, as far as the opacity lets the background through."""

    name: ClassVar[str] = "unblend"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, mask: np.ndarray, crop: Box, marks: Marks, window: Window) -> Unblended:
        told = [mark for mark in marks.in_frames(clip.first, clip.first + len(clip)) if mark.confidence]
        shown = [mark for mark in told if mark.box.overlaps(crop)]
        opacities = (mark.opacity if mark.confidence > TRUSTED else 1 for mark in shown if not mark.still)
        unblended = Unblended([[] for _ in range(len(clip))], max(opacities, default=0))
        for mark in shown:
            for piece in _pieces(mark.box, crop):
                _add_piece(unblended, mark, piece, crop, clip, mask, window)
        return unblended


def _pieces(box: Box, crop: Box) -> list[Box]:
    """The parts of a mark's box that are restored one after the other, as far as they lie in the crop."""
    counts = [1 if box.area <= WHOLE else -(-side // PIECE) for side in (box.width, box.height)]
    xs, ys = (np.linspace(0, side, n + 1).astype(int).tolist() for side, n in zip((box.width, box.height), counts))
    pieces = (Box(box.x + x, box.y + y, r - x, b - y) for (y, b), (x, r) in product(pairwise(ys), pairwise(xs)))
    return [common for piece in pieces if (common := piece.intersection(crop))]


def _add_piece(
    unblended: Unblended, mark: PlacedMark, piece: Box, crop: Box, clip: Clip, mask: np.ndarray, window: Window
) -> None:
    """Undo one mark in a piece of the crop; beside it, what was un-blended before is seen without its mark."""
    whole = mark.box.intersection(crop)
    assert whole is not None
    box = piece.within(whole).expanded(MARGIN, MARGIN, whole.width, whole.height).moved(whole.x, whole.y)
    start, stop = max(clip.first, mark.start), min(clip.first + len(clip), mark.stop)
    frames, part = range(start - clip.first, stop - clip.first), box.within(mark.box)
    deviation = stacked(lambda t: unblended.deviation(t, box, mask[t][box.slices]), frames)
    masked = np.isinf(deviation) & mark.given[part.slices]  # beside it may be another part of the logo
    own = np.zeros_like(masked)
    own[:, *piece.within(box).slices] = masked[:, *piece.within(box).slices]
    if not own.any():
        return
    pixels = rgb_from_planes(clip.cut(start, stop), box)
    in_threads(lambda t: unblended.draw(t, box, pixels[t - frames.start]), frames)
    template, strength = mark.template.part(part), mark.strength[start - mark.start : stop - mark.start]
    found, uncertainty = unblend(
        pixels, template, strength, subsampled=bool(clip.format.chroma_x or clip.format.chroma_y)
    )
    found, uncertainty = frame_by_frame(_where_masked, masked, found, uncertainty, pixels, deviation)
    opaque = template.alpha >= OPAQUE if mark.on_panel else opaque_part(template)  # restored, its letters would show
    told = own & ~(np.isinf(uncertainty) & opaque)
    find_flow = None if mark.still else Dis(sparse=True).estimate
    owned = np.isin(frames, range(len(clip))[window.owned])[:, None, None]
    found, uncertainty = restore(pixels, found, uncertainty, template, find_flow, told & owned)
    for t, new in zip(frames, in_threads(lambda frame: Part.of(box, *frame), zip(told, found, uncertainty))):
        unblended.parts[t].append(new)


def _where_masked(
    masked: np.ndarray, found: np.ndarray, uncertainty: np.ndarray, pixels: np.ndarray, deviation: np.ndarray
) -> tuple[np.ndarray, np.ndarray]:
    return pixels_where(masked, found, pixels), np.where(masked, uncertainty, deviation)


@dataclass(frozen=True)
class CropUnknown(Settings):
    """Finds the pixels of a crop to inpaint, bool (T, h, w): the mask, unless un-blending tells each of them well.

    Under dense marks inpainting gains about .5 dB. Under fainter ones, and where nothing moves, it mostly takes time.
    """

    opacity: float = setting(
        FAINT, "Opacity above which marks over a moving picture are inpainted as well as un-blended.", low=0, high=1
    )
    name: ClassVar[str] = "crop_mask"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, mask: np.ndarray, crop: Box, unblended: Unblended) -> np.ndarray:
        def unknown(t: int) -> np.ndarray:
            deviation = unblended.deviation(t, crop, mask[t][crop.slices])
            return deviation > 0 if unblended.opacity > self.opacity else np.isinf(deviation)

        return stacked(unknown, range(len(mask)))


@dataclass(frozen=True)
class CropUnblended:
    """Cuts out a crop of the frames, with the marks un-blended: float32 (T, h, w, 3) RGB in [0, 1]."""

    name: ClassVar[str] = "crop_frames"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, crop_mask: np.ndarray, crop: Box, unblended: Unblended) -> np.ndarray:
        frames = rgb_from_planes(clip, crop, crop_mask)
        in_threads(lambda t: unblended.draw(t, crop, frames[t]), range(len(frames)))
        return frames


@dataclass(frozen=True)
class FuseUnblended:
    """Averages inpainted and un-blended pixels by their variances."""

    name: ClassVar[str] = "fuse_unblended"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "steady"

    def __call__(
        self, unblended: Unblended, crop: Box, crop_mask: np.ndarray, exposure: Levels, steady: Canvas, window: Window
    ) -> Canvas:
        def fuse_frame(t: int, pixels: np.ndarray, source: np.ndarray) -> None:
            inpainted = crop_mask[t]
            deviation = unblended.deviation(t, crop, inpainted)
            source[(deviation > 0) & ~inpainted] = Source.UNBLENDED
            if np.isfinite(deviation[inpainted]).any():
                seen = np.zeros_like(pixels)
                unblended.draw(t, crop, seen)
                exposure.cut(slice(t, t + 1)).level(seen[None])
                pixels[:], weight = fuse(pixels, seen, deviation, inpainted)
                source[weight > 0.5] = Source.UNBLENDED

        in_threads(
            lambda frame: fuse_frame(*frame), zip(range(len(crop_mask))[window.owned], steady.pixels, steady.source)
        )
        return Canvas(steady.pixels, steady.source)
