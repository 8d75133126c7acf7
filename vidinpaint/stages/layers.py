"""FindLayers, CropLayers and DrawLayers: who passes behind a mask is taken out of the background, and drawn over it."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import ClassVar

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.numerics.affine import from_blocks, translation
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box, changed
from vidinpaint.numerics.resampling import block_any
from vidinpaint.numerics.threads import in_threads
from vidinpaint.overlays.of_clip import Overlays
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.layers.find import find_layers
from vidinpaint.propagation.layers.layer import Layer
from vidinpaint.propagation.layers.scene import EVERY, LINES, Scene
from vidinpaint.propagation.thin_parts import are_strokes
from vidinpaint.stages.found_shadows import Shadows
from vidinpaint.stages.overlays import CropOverlays
from vidinpaint.video.pixels.blocks import rgb_in_blocks
from vidinpaint.video.pixels.colour import composite_into_planes, rgb_from_planes

MIN_SIDE = 32  # pixels of a picture in which anything could be followed
MIN_HEIGHT, COLUMNS = 0.15, 8  # of a mask, relative to the shorter side; pixels between the columns that are counted
MARGIN = 4  # pixels around what is drawn that share their chroma with it


@dataclass(frozen=True)
class FindLayers(Settings):
    """Follows people and cars of which a mask hides much while they pass, in the whole frames that a window reads."""

    on: bool = setting(
        True, "Whether people and cars that pass behind a mask are followed as a whole, and shown there."
    )
    name: ClassVar[str] = "layers"
    phase: ClassVar[Phase] = "read"

    def __call__(
        self, clip: Clip, mask: np.ndarray, timeline: Timeline, overlays: Overlays, shadows: Shadows, window: Window
    ) -> list[Layer]:
        picture = timeline.picture or Box(0, 0, clip.width, clip.height)
        if not (self.on and window.crops and _may_hide_things(mask[::EVERY, *picture.slices])):
            return []
        block = max(1, round(min(picture.width, picture.height) / LINES))
        masks = unseen = _small(mask[:, *picture.slices], block)
        if shadows.covered is not None or overlays.between(window.read_start, window.read_stop):
            unseen = masks | _small(CropOverlays()(overlays, shadows, picture, window), block)
        scene = Scene(lambda t: rgb_in_blocks(clip.frame(t), picture, block, masks[t : t + 1])[0], masks, unseen)
        to_frame = translation(picture.x, picture.y) @ from_blocks(block)
        return [replace(layer, poses=to_frame @ layer.poses) for layer in find_layers(scene)]


def _may_hide_things(masks: np.ndarray) -> bool:
    """Of masks bool (T, H, W). Logos and subtitles are too low, and so do not pay for the search."""
    side = min(masks.shape[1:])
    is_high = masks[:, :, ::COLUMNS].sum(1).max() >= MIN_HEIGHT * side
    return bool(side >= MIN_SIDE and is_high and not are_strokes(masks, side))


def _small(masks: np.ndarray, block: int) -> np.ndarray:
    """As `block_any`, once for each run of equal masks."""
    new = changed(masks)
    return np.concatenate([block_any(masks[t : t + 1], block) for t in np.flatnonzero(new)])[np.cumsum(new) - 1]


@dataclass(frozen=True)
class CropLayers:
    """What overlays and layers cover in a crop, and is no background: bool (T, h, w)."""

    name: ClassVar[str] = "crop_layers"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "overlaid"

    def __call__(self, overlaid: np.ndarray, layers: Sequence[Layer], crop: Box) -> np.ndarray:
        for layer in layers:
            for t in layer.frames:
                overlaid[t] |= layer.region(t, crop)
        return overlaid


@dataclass(frozen=True)
class DrawLayers:
    """Draws the layers under the mask, at full size. It changes the planes that `Composite` has made."""

    name: ClassVar[str] = "draw_layers"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, clip: Clip, mask: np.ndarray, layers: Sequence[Layer], window: Window, cleared: Clip) -> Clip:
        for layer in layers:
            frames = [t for t in range(len(clip))[window.owned] if t in layer.frames]
            in_threads(partial(_draw, layer, clip, mask, cleared), frames)
        return cleared


def _draw(layer: Layer, clip: Clip, mask: np.ndarray, result: Clip, t: int) -> None:
    """Change the planes of the result; t and mask bool (T, H, W) belong to the clip, which may have more frames."""

    def read(t: int, box: Box) -> np.ndarray:
        masked = mask[t, *box.slices]  # interpolation reaches into it
        return push_pull(rgb_from_planes(clip.frame(t), box, masked[None])[0], ~masked)

    whole, frame = Box(0, 0, clip.width, clip.height), result.frame(clip.first + t - result.first)
    region = layer.region(t, whole)
    wanted = mask[t] & region
    if box := bounding_box(wanted):
        box = box.expanded(MARGIN, MARGIN, clip.width, clip.height)
        beside = (region & ~mask[t])[box.slices]  # in the result, these have got chroma of the background
        picture = pixels_where(beside, read(t, box), rgb_from_planes(frame, box)[0])[None]
        layer.draw(t, box, wanted[box.slices], picture[0], read, whole)
        composite_into_planes(frame.planes, frame.format, frame.colour, box, picture, wanted[None, *box.slices])
