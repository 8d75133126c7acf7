"""The stages by which small things do not stay floating where a removed object was."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, NamedTuple

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.flow.ground_plane import GroundPlane
from vidinpaint.masks.fit import MaskFit
from vidinpaint.numerics.affine import from_blocks
from vidinpaint.numerics.morphology import areas, centre_of_mass
from vidinpaint.numerics.resampling import block_any, repeated
from vidinpaint.numerics.threads import in_threads, stacked
from vidinpaint.propagation.remnants.empty_ground import MIN_FRAMES, EmptyGround, packed_frame
from vidinpaint.propagation.remnants.find import Removed, find_remnants
from vidinpaint.propagation.remnants.patch import patched
from vidinpaint.propagation.remnants.spots import Spot
from vidinpaint.stages.shadow_search import ShadowSearch
from vidinpaint.video.pixels.blocks import rgb_in_blocks
from vidinpaint.video.pixels.colour import composite_into_planes, rgb_from_planes

LARGEST = 20_000  # blocks of an object; a larger one is searched in larger blocks


class RemnantSearch(NamedTuple):
    """What the search needs of a crop, all in blocks of block x block pixels.

    places: see `ground_places`; kept bool (T, h, w): layers and overlays
    """

    crop: Box
    block: int
    removed: Removed
    places: np.ndarray
    kept: np.ndarray


class Patch(NamedTuple):
    """Pixels float32 (h, w, 3) for the region bool (h, w) of a box, in the frame t of those that a window reads."""

    t: int
    box: Box
    pixels: np.ndarray
    region: np.ndarray


@dataclass(frozen=True)
class PrepareRemnantSearch(Settings):
    """Prepares the search for remnants: small things that stay beside an object's masks, and differ from the ground.

    They are unmarked, so they go only where its shadow does, too, or where the masks were tracked.
    """

    on: bool = setting(True, "Whether a hand, a racket or another small part that an object's masks miss goes with it.")
    name: ClassVar[str] = "remnants"
    phase: ClassVar[Phase] = "compute"

    def __call__(
        self, mask_fit: MaskFit, shadow_search: ShadowSearch, object_mask: np.ndarray, without_objects: Sequence[Box],
        covered: np.ndarray, crop_mask: np.ndarray, flow: FlowPair, crop: Box, window: Window,
    ) -> RemnantSearch | None:  # fmt: skip
        has_object = shadow_search.is_on and mask_fit.outlined and crop not in without_objects
        if not (self.on and has_object and len(crop_mask) >= MIN_FRAMES):
            return None
        masks = np.ascontiguousarray(object_mask[:, *crop.slices])
        sizes, centres = areas(masks), np.array([*map(centre_of_mass, masks)])
        area, block = float(np.median(sizes[sizes > 0])) if sizes.any() else 1.0, window.block
        while area > LARGEST * block**2:
            block *= 2
        finer = from_blocks(block // window.block)
        places = np.linalg.inv(finer) @ GroundPlane.of(flow, crop_mask).places @ finer
        removed = Removed(centres / block, area / block**2, object_mask[0].size / block**2)
        return RemnantSearch(crop, block, removed, places, block_any(covered, block))


@dataclass(frozen=True)
class FindRemnants:
    """Searches the composited frames, which are what viewers get, and makes a patch for each remnant."""

    name: ClassVar[str] = "find_remnants"
    phase: ClassVar[Phase] = "merge"

    def __call__(
        self, clip: Clip, mask: np.ndarray, remnant_search: Sequence[RemnantSearch | None], window: Window,
        with_overlays: Clip,
    ) -> list[Patch]:  # fmt: skip
        owned = range(len(clip))[window.owned]
        frames = [with_overlays.frame(t - owned.start) if t in owned else clip.frame(t) for t in range(len(clip))]
        return [patch for one in remnant_search if one for patch in _patches(one, frames, mask, owned)]


def _patches(search: RemnantSearch, frames: Sequence[Clip], masks: np.ndarray, owned: range) -> list[Patch]:
    crop, block = search.crop, search.block

    def small(t: int) -> np.ndarray:
        mask = block_any(masks[t : t + 1, *crop.slices], block)[0]
        return packed_frame(rgb_in_blocks(frames[t], crop, block)[0], mask, t in owned)

    def patch(spot: Spot) -> Patch:
        box = spot.box.in_pixels(block, crop)
        pixels = patched(spot, ground, lambda t, box: rgb_from_planes(frames[t], box)[0], crop, block)
        return Patch(spot.t, box, pixels, repeated(spot.region, block, box.height, box.width))

    ground = EmptyGround(stacked(small, range(len(frames))), search.places)
    found = find_remnants(ground, owned, search.removed)
    return in_threads(patch, [spot for spot in found if not search.kept[spot.t, *spot.box.slices][spot.region].any()])


@dataclass(frozen=True)
class RemoveRemnants:
    """Writes the patches. It changes the planes that `Composite` has made."""

    name: ClassVar[str] = "remove_remnants"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, patches: Sequence[Patch], window: Window, with_overlays: Clip) -> Clip:
        for t, box, pixels, region in patches:
            frame = with_overlays.frame(t - window.owned.start)
            composite_into_planes(frame.planes, frame.format, frame.colour, box, pixels[None], region[None])
        return with_overlays
