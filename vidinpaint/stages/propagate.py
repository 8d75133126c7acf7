"""Propagate: brings known pixels under the mask from the frames that show them."""

from dataclasses import dataclass
from typing import ClassVar

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.window import Window
from vidinpaint.numerics.threads import copied
from vidinpaint.propagation.propagate import LENIENT, propagate, propagate_once
from vidinpaint.propagation.stains import stained
from vidinpaint.propagation.thin_parts import come_and_go, thin_parts

MOSTLY_OWNED = 0.7  # share of the frames from which on a copy of them would take more memory than it frees


@dataclass(frozen=True)
class Propagate:
    """Propagates known pixels along the flow, forward and backward in time; what no frame shows stays unfilled.

    Every frame that was read may be a source; the canvas holds the frames that the window owns. The shadow and
    soft edge of a removed object are no sources, nor is what passes in front of it.
    """

    name: ClassVar[str] = "propagate"
    phase: ClassVar[Phase] = "compute"

    def __call__(self, clip: Clip, at_rest: Canvas, flow: FlowPair, window: Window) -> Canvas:
        crop_mask = at_rest.unfilled
        pixels, unknown = copied(at_rest.pixels), crop_mask.copy()
        owned, doubted = window.owned, flow.passing_pixels(*crop_mask.shape[1:])
        if flow.background:
            unknown |= stained(at_rest.pixels, crop_mask, flow)
        if doubted is not None:
            unknown |= doubted  # so that the background is synthesised from the background beside it
        thin = thin_parts(crop_mask[owned], clip.height)
        mismatch = strain = None
        if thin.any():
            mismatch = np.full(crop_mask.shape, np.nan, np.float32)
            mismatch[owned][thin] = np.inf
        if np.array_equal(thin, crop_mask[owned]) and come_and_go(crop_mask):
            # the mismatch tells how far to trust each pixel, so that one round is enough
            propagate_once(pixels, unknown, flow, LENIENT, owned, mismatch=mismatch)
        else:
            strain = propagate(pixels, unknown, flow, owned, mismatch)
        source = at_rest.source_with(Source.PROPAGATED, crop_mask)[owned]
        source[unknown[owned] & crop_mask[owned]] = Source.UNFILLED
        mismatch, doubted, strain = (None if each is None else each[owned] for each in (mismatch, doubted, strain))
        is_most = len(source) > MOSTLY_OWNED * len(pixels)
        return Canvas(pixels[owned] if is_most else pixels[owned].copy(), source, mismatch, doubted, strain)
