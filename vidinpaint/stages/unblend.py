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
from vidinpaint.marks.unblending import OPAQUE, opaque_part, unblend
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.exposure import Levels
from vidinpaint.video.pixels.colour import rgb_from_planes

TRUSTED = 0.6  # confidence up to which a template may leave traces, so that its mark counts as opaque
FAINT = 0.62  # opacity up to which un-blending tells more than other frames do
WHOLE, PIECE = 200_000, 360  # pixels of a mark's box, and of the side of the pieces of a larger one; they bound memory


@dataclass(frozen=True, eq=False)
class Unblended:
    """All frames that were read, in one crop, without the marks.

    pixels     float32 (T, h, w, 3) RGB in [0, 1]
    deviation  float32 (T, h, w): standard deviation of the pixels; 0 where nothing was done, infinite where nothing is
               known of what is under the mask
    opacity    0 to 1: that of the densest mark behind which something moves, so that other frames show what it hides
    """

    pixels: np.ndarray
    deviation: np.ndarray
    opacity: float


@dataclass(frozen=True)
class Unblend:
    """Undoes the blend of the marks in a crop of a window, as far as the opacity lets the background through."""

    name: ClassVar[str] = "unblend"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, mask: np.ndarray, crop: Box, marks: Marks) -> Unblended:
        pixels = rgb_from_planes(clip, crop)
        deviation = np.where(mask[:, *crop.slices], np.float32(np.inf), np.float32(0))
        told = [mark for mark in marks.in_frames(clip.first, clip.first + len(clip)) if mark.confidence]
        shown = [mark for mark in told if mark.box.overlaps(crop)]
        for mark in shown:
            for piece in _pieces(mark.box, crop):
                _unblend_one(pixels, deviation, mark, piece, crop, clip)
        opacities = (mark.opacity if mark.confidence > TRUSTED else 1 for mark in shown if not mark.still)
        return Unblended(pixels, deviation, max(opacities, default=0))


def _pieces(box: Box, crop: Box) -> list[Box]:
    """The parts of a mark's box that are restored one after the other, as far as they lie in the crop."""
    counts = [1 if box.area <= WHOLE else -(-side // PIECE) for side in (box.width, box.height)]
    xs, ys = (np.linspace(0, side, n + 1).astype(int).tolist() for side, n in zip((box.width, box.height), counts))
    pieces = (Box(box.x + x, box.y + y, r - x, b - y) for (y, b), (x, r) in product(pairwise(ys), pairwise(xs)))
    return [common for piece in pieces if (common := piece.intersection(crop))]


def _unblend_one(
    pixels: np.ndarray, deviation: np.ndarray, mark: PlacedMark, piece: Box, crop: Box, clip: Clip
) -> None:
    """Undo one mark in a piece of the crop, in place."""
    whole = mark.box.intersection(crop)
    assert whole is not None
    common = piece.within(whole).expanded(MARGIN, MARGIN, whole.width, whole.height).moved(whole.x, whole.y)
    start, stop = max(clip.first, mark.start), min(clip.first + len(clip), mark.stop)
    strength = mark.strength[start - mark.start : stop - mark.start]
    region = (slice(start - clip.first, stop - clip.first), *common.within(crop).slices)
    subsampled = bool(clip.format.chroma_x or clip.format.chroma_y)
    part = common.within(mark.box)
    template = mark.template.part(part)
    masked = np.isinf(deviation[region]) & mark.given[part.slices]  # beside it may be another part of the logo
    own = np.zeros_like(masked)
    own[:, *piece.within(common).slices] = masked[:, *piece.within(common).slices]
    if not own.any():
        return
    found, uncertainty = unblend(pixels[region], template, strength, subsampled=subsampled)
    found, uncertainty = pixels_where(masked, found, pixels[region]), np.where(masked, uncertainty, deviation[region])
    opaque = template.alpha >= OPAQUE if mark.on_panel else opaque_part(template)  # restored, its letters would show
    told = own & ~(np.isinf(uncertainty) & opaque)
    find_flow = None if mark.still else Dis(sparse=True).estimate
    found, uncertainty = restore(pixels[region], found, uncertainty, template, find_flow)
    pixels[region] = pixels_where(told, found, pixels[region])
    deviation[region] = np.where(told, uncertainty, deviation[region])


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

    def __call__(self, unblended: Unblended) -> np.ndarray:
        return unblended.deviation > 0 if unblended.opacity > self.opacity else np.isinf(unblended.deviation)


@dataclass(frozen=True)
class CropUnblended:
    """Cuts out a crop of the frames, with the marks un-blended: float32 (T, h, w, 3) RGB in [0, 1]."""

    name: ClassVar[str] = "crop_frames"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, crop_mask: np.ndarray, crop: Box, unblended: Unblended) -> np.ndarray:
        if not crop_mask.any():
            return unblended.pixels
        frames = rgb_from_planes(clip, crop, crop_mask)
        for frame, pixels, deviation, unknown in zip(frames, unblended.pixels, unblended.deviation, crop_mask):
            frame[:] = pixels_where((deviation > 0) & ~unknown, pixels, frame)
        return frames


@dataclass(frozen=True)
class FuseUnblended:
    """Averages inpainted and un-blended pixels by their variances."""

    name: ClassVar[str] = "fuse_unblended"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "unblended"

    def __call__(
        self, unblended: Unblended, crop_mask: np.ndarray, exposure: Levels, steady: Canvas, window: Window
    ) -> Canvas:
        owned = window.owned
        pixels, deviation, inpainted = unblended.pixels[owned], unblended.deviation[owned], crop_mask[owned]
        exposure.cut(owned).level(pixels)
        source = steady.source.copy()

        def fuse_frame(t: int) -> None:  # in place: the crop of a tiled mark is the whole frame
            fused, weight = fuse(steady.pixels[t], pixels[t], deviation[t], inpainted[t])
            known = (deviation[t] > 0) & ~inpainted[t]
            pixels[t] = pixels_where(known, pixels[t], fused)
            source[t][known | (weight > 0.5)] = Source.UNBLENDED

        in_threads(fuse_frame, range(len(pixels)))
        return Canvas(pixels, source)
