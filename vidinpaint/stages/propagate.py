"""Propagate: brings known pixels under the mask from the frames that show them."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.propagation.chroma_bleed import is_tinted
from vidinpaint.propagation.exposure import Levels
from vidinpaint.propagation.propagate import LENIENT, propagate, propagate_once
from vidinpaint.propagation.specks import drop_specks
from vidinpaint.propagation.stains import stained
from vidinpaint.propagation.stranded_parts import drop_stranded
from vidinpaint.propagation.thin_parts import come_and_go, thin_parts


@dataclass(frozen=True)
class Propagate:
    """Propagates known pixels along the flow, forward and backward in time; what no frame shows stays unfilled.

    Every frame that was read may be a source; the canvas holds the frames that the window owns. The shadow and
    soft edge of a removed object are no sources, nor is what passes in front of it.
    """

    name: ClassVar[str] = "propagate"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "at_rest"

    def __call__(
        self, clip: Clip, at_rest: Canvas, moving: np.ndarray, flow: FlowPair, window: Window, exposure: Levels
    ) -> Canvas:
        pixels, unknown = at_rest.pixels, moving.copy()
        owned, doubted = window.owned, flow.passing_pixels(*moving.shape[1:])
        if doubted is not None and flow.with_passing:
            doubted = doubted & ~at_rest.inpainted  # under the masks, the background is completed everywhere
        if flow.background:
            unknown |= stained(pixels, moving, flow)
        if doubted is not None:
            unknown |= doubted  # so that the background is synthesised from the background beside it
        thin = thin_parts(moving[owned], clip.height // window.block)
        if np.array_equal(thin, moving[owned]) and come_and_go(moving):  # a strict round first gained nothing here
            strain = np.zeros(moving.shape, np.uint8)
            bleeds = clip.format.chroma_x > 0 and not is_tinted(pixels, moving, exposure)
            propagate_once(
                pixels, unknown, flow, LENIENT, owned, strain, luma=at_rest.luma, must_fit=True, bleeds=bleeds
            )
        else:
            strain = propagate(pixels, unknown, flow, owned, at_rest.luma)
        luma = None if at_rest.luma is None else at_rest.luma[owned]
        if not flow.background:
            drop_stranded(pixels[owned], moving[owned], unknown[owned], flow.cut(owned), strain[owned], luma)
        drop_specks(moving[owned], unknown[owned], luma)
        source = at_rest.source[owned]
        source[moving[owned] & ~unknown[owned]] = Source.PROPAGATED
        more = (None if each is None else each[owned] for each in (doubted, strain, at_rest.luma))
        return Canvas(pixels[owned], source, thin if thin.any() else None, *more)
