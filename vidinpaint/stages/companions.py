"""SeparateCompanions: who touches the mask and stays is neither bitten nor smeared over the ground."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import Clip, ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.core.window import Box, Window
from vidinpaint.masks.fit import MaskFit
from vidinpaint.masks.masks import Masks
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import block_any
from vidinpaint.propagation.companions.choices import Draft
from vidinpaint.propagation.companions.separate import separate_companions

LINES = 300  # blocks of a frame's shorter side, about, in which people have the size that the network knows


@dataclass(frozen=True)
class FindRim:
    """The pixels that were added around tight masks only to be safe: bool (T, H, W), or None if there are none.

    Not beside a shadow; and not of masks that needed more mending than that, since these miss much of the object.
    """

    name: ClassVar[str] = "find_rim"
    phase: ClassVar[Phase] = "read"

    def __call__(
        self, given_masks: Masks, mask_fit: MaskFit, object_mask: np.ndarray, mask: np.ndarray, window: Window
    ) -> np.ndarray | None:
        fits = {*(mask_fit.groups or [mask_fit])} - {MaskFit()}
        width = max((fit.rim for fit in fits), default=0)
        if not (window.crops and width and all(fit == MaskFit(follows=True, rim=fit.rim) for fit in fits)):
            return None
        given = given_masks.read(window.read_start, window.read_stop)
        return np.asarray(object_mask & ~given & ~dilate(mask & ~object_mask, width, "square"))


@dataclass(frozen=True)
class SeparateCompanions(Settings):
    """Where something moves right beside an object, tells it from the ground under the mask.

    The background's motion alone smears nothing. Under masks that outline nothing, it gained nothing and flickered.
    """

    on: bool = setting(True, "Whether a small network keeps the edge of who touches the mask, and clears their smears.")
    name: ClassVar[str] = "companions"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "steady"

    def __call__(
        self, clip: Clip, mask: np.ndarray, mask_fit: MaskFit, rim: np.ndarray | None, covered: np.ndarray, crop: Box,
        original: ReadPixels, flow: FlowPair, window: Window, steady: Canvas, without_objects: Sequence[Box] = (),
    ) -> Canvas:  # fmt: skip
        owned, side = window.owned, min(clip.width, clip.height)
        masks, flow = mask[owned, *crop.slices], flow.cut(owned)
        if self.on and mask_fit.outlined and crop not in without_objects and not (flow.background or flow.static.all()):
            hidden = masks if rim is None else masks & ~rim[owned, *crop.slices]
            written, hidden = (block_any(each | covered[owned], window.block) for each in (masks, hidden))
            draft = Draft(steady, flow, lambda t, box: original(owned.start + t, box), written, hidden)
            separate_companions(draft, max(1, round(side / window.block / LINES)))
        return steady
