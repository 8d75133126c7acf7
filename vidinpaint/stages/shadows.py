"""IncludeShadows: extends the mask of an object to the shadow that it casts."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import ClassVar

import cv2
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.estimate import background_flow, flow_around, passing_by
from vidinpaint.masks.fit import MaskFit
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.threads import in_threads, one_opencv_thread
from vidinpaint.propagation.propagate import STRICT, propagate_once
from vidinpaint.propagation.resting import propagate_at_rest
from vidinpaint.propagation.shadows import shadows
from vidinpaint.propagation.things_beside import ThingsBeside, apart
from vidinpaint.stages.exposure import exposure_of
from vidinpaint.video.pixels.colour import downscaled_rgb

SIZE = 320  # longer side, in pixels, of the frames that are compared: shadows are large and soft
ROUNDS = 2  # the second one follows long shadows, and no longer takes parts of them for background
FEW = 0.002  # of the masks; where no more is found near the limit of the reach, no shadow goes on beyond it
MAX_ISLAND = 0.0005  # of the frame; smaller known areas in a mask show hardly any background
ALL_KNOWN = 0.99  # known share from which on a small pixel holds nothing of the object

Belongings = Callable[[np.ndarray, np.ndarray, np.ndarray, np.ndarray, np.ndarray], np.ndarray]
"""Frames, their background, masks, where the background is known, what travels -> what belongs to the masks."""


@dataclass(frozen=True)
class IncludeShadows(Settings):
    """Finds shadows beside the mask by comparing every frame with the background that other frames show.

    They are then inpainted like the object itself; unless all are asked for, only those on the ground: beside the upper
    half of an object, something else is more often dark. The same comparison shows the parts of an object that was
    tracked which its masks have missed.
    """

    when: str = setting(
        "auto", "Whether to remove the shadows of what is under the mask: always all of them, those on the ground, or "
        "never; auto: those on the ground where masks follow an object.",
        choices=("auto", "ground", "always", "never"),
    )  # fmt: skip
    reach: float = setting(
        0.12, "Distance up to which shadows are found in each of two rounds, relative to the height of the frame.",
        above=0, high=0.5,
    )  # fmt: skip
    name: ClassVar[str] = "shadows"
    phase: ClassVar[Phase] = "read"

    def __call__(self, clip: Clip, object_mask: np.ndarray, mask_fit: MaskFit) -> np.ndarray:
        ground_only = self.when != "always"
        has_shadow = mask_fit.follows if self.when == "auto" else self.when != "never"
        if not (has_shadow or mask_fit.tracked) or not object_mask.any():
            return object_mask

        def belongings(
            frames: np.ndarray, background: np.ndarray, masks: np.ndarray, seen: np.ndarray, passing: np.ndarray
        ) -> np.ndarray:
            found, things = np.zeros_like(masks), ThingsBeside(frames, background, masks, seen)
            if has_shadow:
                dark = shadows(frames, background, masks, seen, things.others())
                found |= dark & _lower_parts(masks) if ground_only else dark
            if mask_fit.tracked:
                found |= things.missed_parts() & ~passing
            return found

        scale = min(1.0, SIZE / max(clip.width, clip.height))
        size = max(1, round(clip.width * scale)), max(1, round(clip.height * scale))
        with one_opencv_thread():
            small = in_threads(lambda t: downscaled_rgb(clip, t, object_mask[t], size), range(len(clip)))
            frames = exposure_of(clip, object_mask).level(np.stack([pixels for pixels, _ in small]))
            masks = np.stack([share < ALL_KNOWN for _, share in small])
            searched = _lower_parts(masks) if ground_only and not mask_fit.tracked else np.ones_like(masks)
            found = _found(frames, masks, searched, round(self.reach * size[1]), belongings)
        shape = clip.width, clip.height
        both = zip(object_mask, found)
        return np.stack(in_threads(lambda one: _without_islands(one[0] | _enlarged(one[1], shape)), both))


def _lower_parts(masks: np.ndarray) -> np.ndarray:
    """bool (T, H, W): in each frame, the rows from the middle of the mask downwards."""
    lower = np.zeros_like(masks)
    for part, mask in zip(lower, masks):
        rows = np.flatnonzero(mask.any(1))
        if len(rows):
            part[(rows[0] + rows[-1]) // 2 :] = True
    return lower


def _found(
    frames: np.ndarray, masks: np.ndarray, searched: np.ndarray, reach: int, belongings: Belongings
) -> np.ndarray:
    """bool (T, h, w): what belongs to the masks, up to `reach` pixels from them, and in a second round from that.

    searched  bool (T, h, w): where it may be
    """
    found, around = np.zeros_like(masks), None
    passing = passing_by(flow_around(Dis(sparse=True), frames, masks), masks)
    others = apart(passing, masks)  # the rest is the object's own shadow
    for _ in range(ROUNDS):
        joined = masks | found
        near = dilate(joined, reach)
        hidden = near | others
        pixels, unknown = np.where(hidden[..., None], np.float32(0), frames), hidden.copy()
        propagate_at_rest(pixels, unknown)
        missing = unknown & ~joined & searched  # what is under the masks is not compared
        if missing.any():
            around = around or flow_around(Dis(), pixels, unknown)  # without the shadow, which moves with the object
            propagate_once(pixels, missing, background_flow(around, unknown), STRICT, doubted=unknown)
        seen = near & searched & ~joined & ~others & ~missing
        found = found | belongings(frames, pixels, joined, seen, passing) & ~others
        if np.count_nonzero(found & ~dilate(joined, reach * 3 // 4)) <= FEW * np.count_nonzero(masks):
            break
    return found


def _without_islands(mask: np.ndarray) -> np.ndarray:
    """bool (H, W): the mask and the small known areas in it, such as a bit of a wheel beside its shadow."""
    _, label, stats, _ = cv2.connectedComponentsWithStats((~mask).astype(np.uint8), connectivity=4)
    return np.asarray(mask | (stats[:, cv2.CC_STAT_AREA] < MAX_ISLAND * mask.size)[label])


def _enlarged(shadow: np.ndarray, size: tuple[int, int]) -> np.ndarray:
    """A small mask bool (h, w) at size (W, H), with smooth borders."""
    return np.asarray(cv2.resize(shadow.astype(np.float32), size, interpolation=cv2.INTER_LINEAR) > 0.3)
