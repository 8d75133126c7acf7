"""`ShadowSearch`: finds what belongs to an object beside its masks, in windows and around reference frames alike."""

from collections.abc import Iterable
from dataclasses import dataclass
from itertools import count, repeat

import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.window import Box
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.channels import channel_min
from vidinpaint.numerics.morphology import bounding_box, dilate
from vidinpaint.numerics.threads import in_threads, one_opencv_thread, stacked
from vidinpaint.overlays.of_clip import Overlays
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.in_front.find import things_in_front
from vidinpaint.propagation.missed_parts import missed_parts
from vidinpaint.propagation.resting import camera_rests
from vidinpaint.propagation.shadows.ground import Ground
from vidinpaint.propagation.shadows.search import find_shadows, gain_of
from vidinpaint.propagation.shadows.upright_picture import UprightPicture
from vidinpaint.stages.exposure import exposure_of, thumbnails_of
from vidinpaint.stages.found_shadows import MARGIN_IN_FRONT, SmallShadows, resized_mask
from vidinpaint.stages.recent_shadows import RecentShadows
from vidinpaint.video.pixels.colour import small_mask, small_rgb

IN_SHADOW, MARGIN = 0.985, 2  # gain below which a shadow is removed, and small pixels around it
OVERLAP = 8  # small pixels of the masks that go with what is found: they are wider than the large ones, or cracks stay
ACROSS = 7  # small pixels that a shadow is taken to go on under something that covers it
MISSED = 8  # small pixels beside tracked masks in which a shadow may hide a part that they have missed
BEYOND = 16  # small pixels around the crops and the masks that are searched with them


@dataclass(frozen=True)
class ShadowSearch:
    """How shadows are looked for in one clip.

    picture      how its frames are downscaled and turned
    reach        of shadows, relative to the height of the picture
    has_shadow   whether any are looked for; ground_only: whether only those that reach the lower half of the masks
    tracked      whether the masks may have missed parts of the object
    overlays     which are no shadows, and may hide a part of one
    drawn        the masks as they were given, into which what is in front of the object cuts gaps
    objects      the masks of what has a shadow, beside which the others are like overlays; None: all masks
    recent       what it has found lately
    """

    picture: UprightPicture
    reach: float
    has_shadow: bool
    ground_only: bool
    tracked: bool
    overlays: Overlays
    drawn: Masks
    objects: Masks | None
    recent: RecentShadows

    @property
    def is_on(self) -> bool:
        """Whether anything is looked for."""
        return self.has_shadow or self.tracked

    def objects_in(self, first: int, masks: np.ndarray) -> np.ndarray:
        """bool (T, H, W): what has a shadow, of the masks bool (T, H, W) from the frame `first` on."""
        return self.objects.read(first, first + len(masks)) if self.objects else masks

    def __call__(self, pieces: Iterable[tuple[Clip, np.ndarray]], crops: Box | None = None) -> SmallShadows:
        """Of two or more consecutive frames, in pieces with their masks bool (T, H, W), True = inpaint.

        crops  only this box of the frames is inpainted, so that it is enough to search around it. Default: all
        """
        with one_opencv_thread():
            first, exposure, small = self._small(pieces)
            picture = self._around(crops, *small[:2]) if crops else self.picture
            whole, masks, drawn, others = map(picture.seen, small)
            del small  # large
            covered = others | picture.seen(self.overlays.covered(first, first + len(masks), picture.size))
            frames = whole.copy() if covered.any() else whole
            ground = Ground.of(frames, masks, covered)
            in_front = things_in_front(whole, drawn, ground.planes[0])
            if in_front.any():
                ground = Ground.of(frames, masks, covered | dilate(in_front, MARGIN_IN_FRONT))
            found, gain = self._beside(frames, masks, ground)
        shade = np.zeros_like(masks) if gain is None else dilate(channel_min(gain) < IN_SHADOW, MARGIN)
        if self.tracked:
            found |= shade & dilate(masks, MISSED)
        found, shade, in_front = (picture.stored(each, False) for each in (found, shade, in_front))
        gain = None if gain is None else picture.stored(gain, 1)
        return SmallShadows(first, found, shade, gain, exposure, in_front, self.drawn)

    def _around(self, crops: Box, frames: np.ndarray, masks: np.ndarray) -> UprightPicture:
        """The part of the picture that holds the crops, and all masks of the small frames.

        A camera that moves needs all of it: in a part, the ground was followed worse, and false shadows were found.
        """
        box = self.picture.small(crops)
        part = self.picture.part(box.union(bounding_box(np.asarray(masks.any(0))) or box), BEYOND)
        is_enough = part != self.picture and camera_rests(self.picture.seen(frames), self.picture.seen(masks))
        return part if is_enough else self.picture

    def _beside(self, frames: np.ndarray, masks: np.ndarray, ground: Ground) -> tuple[np.ndarray, np.ndarray | None]:
        """What is removed with the masks; a shadow whose gain is known is not among it. And that gain, or None."""
        height = self.picture.height
        found, gain = missed_parts(frames, masks, ground, height) if self.tracked else np.zeros_like(masks), None
        if self.has_shadow and masks.any():
            shadows = find_shadows(frames, masks, ground, height, self.reach, self.ground_only)
            gain = gain_of(shadows, frames, masks, ground, height)
            if gain is None:
                found |= shadows
        if ground.covered.any():  # what was interpolated is a shadow where one, or its object, is beside it
            shown = found & ~ground.covered
            found = shown | ground.covered & dilate(shown | masks, ACROSS) & found.any((1, 2), keepdims=True)
        return found | masks & dilate(found, OVERLAP, "square"), gain

    def _small(self, pieces: Iterable[tuple[Clip, np.ndarray]]) -> tuple[int, Levels, list[np.ndarray]]:
        """The index of the first frame, the exposure, and the `_small_frame` of all, in one exposure."""
        size, firsts, small, thumbnails = self.picture.size, [], [], []

        for clip, masks in pieces:
            firsts.append(clip.first)
            drawn = self.drawn.read(clip.first, clip.first + len(clip))
            frames = zip(repeat(clip), count(), masks, self.objects_in(clip.first, masks), drawn)
            small += in_threads(lambda one: _small_frame(*one, size), frames)
            thumbnails += thumbnails_of(clip, masks)
        pictures = [stacked(np.asarray, each) for each in zip(*small)]
        exposure = exposure_of(thumbnails, with_vignetting=True)
        exposure.placed(Box(0, 0, *size), size, size[::-1]).level(pictures[0])
        return firsts[0], exposure, pictures


def _small_frame(
    clip: Clip, t: int, mask: np.ndarray, objects: np.ndarray, drawn: np.ndarray, size: tuple[int, int]
) -> list[np.ndarray]:
    """Frame t at size (w, h), the pixels that hold anything of the objects, their masks as drawn, and other masks."""
    small, others = small_mask(clip, objects, size), mask & ~objects
    beside = small_mask(clip, others, size) & ~small if others.any() else np.zeros_like(small)
    return [small_rgb(clip, t, size), small, resized_mask(drawn & objects, size) > 0.5, beside]
