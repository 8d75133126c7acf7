"""FindOverlays, CropOverlays, RestoreOverlays: captions and logos stay, though the object passes under them.

They stand still while the picture moves. So they are inpainted like the object, lest they be propagated with the
background, and then laid over the result again.
"""

from dataclasses import dataclass
from functools import partial
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import in_threads
from vidinpaint.overlays.find import find_overlays
from vidinpaint.overlays.matte import matte_of
from vidinpaint.overlays.of_clip import Overlays
from vidinpaint.overlays.overlay import Overlay, covered_by
from vidinpaint.planning.timeline import Timeline
from vidinpaint.propagation.motion_choice import follows_object
from vidinpaint.stages.found_shadows import Shadows
from vidinpaint.stages.wider_view import pieces
from vidinpaint.video.pixels.colour import composite_into_planes, rgb_from_planes
from vidinpaint.video.readers import Reader
from vidinpaint.video.thumbnails import thumbnail

SIDE = 240  # pixels of the shorter side of the pictures that are searched, at most
TRIED = 11  # frames between pairs of masks that are compared; a prime, which no rhythm of repeated pictures shares
MOVING = 2  # pairs that differ, if the masks move
BESIDE = 0.06  # of the shorter side: so much around the inpainted part of an overlay shows the scene


@dataclass(frozen=True)
class FindOverlays(Settings):
    """Finds captions, subtitles, logos and panels in the frames in which the masks follow an object.

    What the masks cover nearly all of, or stay on, is removed.
    """

    keep: bool = setting(True, "Whether captions and logos stay as they are where the object passes under them.")
    name: ClassVar[str] = "overlays"
    phase: ClassVar[Phase] = "plan"

    def __call__(self, reader: Reader, timeline: Timeline, masks: Masks) -> Overlays:
        size = reader.info.width, reader.info.height
        return Overlays(timeline.shots if self.keep else (), size, partial(_search, reader, masks, timeline))


def _search(reader: Reader, masks: Masks, timeline: Timeline, start: int, stop: int) -> list[Overlay]:
    """The overlays of the frames start:stop."""
    if sum(follows_object(masks.read(t, t + 2)) for t in range(start, stop - 1, TRIED)) < MOVING:
        return []
    greys, small_masks = small_pictures(reader, masks, timeline, start, stop)
    picture = _picture(reader, timeline)
    sizes = greys.shape[:0:-1], (picture.width, picture.height)
    return [one.scaled(*sizes).moved(start, picture.x, picture.y) for one in find_overlays(greys, small_masks)]


def small_pictures(reader: Reader, masks: Masks, timeline: Timeline, start: int, stop: int) -> list[np.ndarray]:
    """The frames start:stop between their black bars, and their masks, as `find_overlays` takes them."""
    frames, picture = [], _picture(reader, timeline)
    for clip, of_clip in pieces(reader, masks, timeline.pts, start, stop):
        frames += in_threads(lambda one: _small(*one, picture), zip(map(clip.frame, range(len(clip))), of_clip))
    return [*map(np.stack, zip(*frames))]


def _picture(reader: Reader, timeline: Timeline) -> Box:
    return timeline.picture or Box(0, 0, reader.info.width, reader.info.height)


def _small(frame: Clip, mask: np.ndarray, picture: Box) -> tuple[np.ndarray, np.ndarray]:
    """The picture of one frame, uint8 (h, w), and that of its mask bool (H, W)."""
    colours = frame.planes[: 3 if frame.format.kind == "rgb" else 1]
    grey = thumbnail([plane[0, *picture.slices] for plane in colours], frame.format, SIDE)
    return grey, cv2.resize(mask[picture.slices].view(np.uint8), grey.shape[::-1], interpolation=cv2.INTER_NEAREST) > 0


@dataclass(frozen=True)
class CropOverlays:
    """What overlays and things in front of the object cover in a crop of a window's frames: bool (T, h, w)."""

    name: ClassVar[str] = "crop_overlays"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, overlays: Overlays, shadows: Shadows, crop: Box, window: Window) -> np.ndarray:
        frames = window.read_start, window.read_stop
        covered = covered_by(overlays.between(*frames), *frames, crop)
        return covered if shadows.covered is None else covered | shadows.covered[:, *crop.slices]


@dataclass(frozen=True)
class RestoreOverlays:
    """Lays the overlays over what was inpainted. It changes the planes that `Composite` has made."""

    name: ClassVar[str] = "restore_overlays"
    phase: ClassVar[Phase] = "merge"

    def __call__(self, clip: Clip, mask: np.ndarray, overlays: Overlays, window: Window, with_layers: Clip) -> Clip:
        for overlay in overlays.between(window.start, window.stop) if window.crops else ():
            _restore(overlay, clip, mask, with_layers)
        return with_layers


def _restore(overlay: Overlay, clip: Clip, mask: np.ndarray, result: Clip) -> None:
    """Change the planes of the result; mask bool (T, H, W) belongs to the clip, which may have more frames."""
    shown = clip.cut(max(overlay.start, clip.first), min(overlay.stop, clip.first + len(clip)))
    owned = range(max(overlay.start, result.first), min(overlay.stop, result.first + len(result)))
    masks = mask[owned.start - clip.first : owned.stop - clip.first]
    touched = bounding_box(masks[:, *overlay.box.slices].any(0) & overlay.covered)
    if not touched:
        return
    beside = round(BESIDE * min(clip.width, clip.height))
    box = touched.moved(overlay.box.x, overlay.box.y).expanded(beside, beside, clip.width, clip.height)
    frames = rgb_from_planes(shown, box)
    matte = matte_of(frames, overlay.inside(box))
    for index, of_frame in zip(owned, masks):
        frame, written = result.cut(index, index + 1), of_frame[box.slices] & (matte.transparency < 1)
        restored = matte.over(rgb_from_planes(frame, box)[0], frames[index - shown.first])
        composite_into_planes(frame.planes, frame.format, frame.colour, box, restored[None], written[None])
