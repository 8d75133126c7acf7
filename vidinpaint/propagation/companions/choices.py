"""`choices_in`: the colours that each inpainted pixel may get, and the cues by which a network chooses among them."""

from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max, channel_mean, pixels_where
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate, distance_outside
from vidinpaint.numerics.resampling import block_means, repeated_in
from vidinpaint.propagation.companions.ground import GroundViews

RESULT, SHOWN, NEAREST, SEEN, USUAL, SOLID = range(PICTURES := 6)
"""The result; the clip, continued under the object; the three `plates`; the result twice as far from the last."""
PAIRS = (
    (RESULT, SHOWN), (RESULT, NEAREST), (RESULT, SEEN), (RESULT, USUAL), (SHOWN, NEAREST), (SHOWN, SEEN),
    (SHOWN, SOLID), (NEAREST, SEEN), (NEAREST, USUAL), (SEEN, USUAL),
)  # fmt: skip
SIGNED, CUES = 8, 32  # the first cues, which turn their sign in a negative; all
SQUARE = np.ones((3, 3), np.uint8)


class Draft(NamedTuple):
    """A result, the flow between its frames, and the clip's own pixels.

    written  bool (T, H, W): the pixels that viewers get from the result
    hidden   bool (T, H, W): those of them that are never read from the clip; the others lie in the rim of a mask
    """

    canvas: Canvas
    flow: FlowPair
    original: ReadPixels
    written: np.ndarray
    hidden: np.ndarray


class Choices(NamedTuple):
    """pictures: `PICTURES` times float32 (H, W, 3); cues float32 (h, w, CUES) from -1 to 1, in blocks."""

    pictures: list[np.ndarray]
    cues: np.ndarray


def choices_in(draft: Draft, ground: GroundViews, t: int, box: Box, block: int = 1) -> Choices:
    """Those of a box in a frame; block: pixels along a side of one of the cues. Default: 1."""
    region, plates = (t, *box.slices), ground.plates(t, box)
    written = draft.written[region]
    hidden = dilate(draft.hidden[region], block) & written  # its edge has mixed with these
    shown = push_pull(draft.original(t, box), ~hidden)
    result = pixels_where(written, draft.canvas.pixels[region], shown)
    pictures = [result, shown, *(plate.pixels for plate in plates), np.clip(2 * result - plates[-1].pixels, 0, 1)]
    error = draft.flow.forward_error[min(t, len(draft.written) - 2)]
    facts = [
        _depth(written, block), _depth(hidden, block), hidden, written,
        draft.canvas.source[region] == Source.SYNTHESISED.value, *(plate.views / np.float32(3) for plate in plates[:2]),
        repeated_in(ground.speed[t], ground.step, box.slices) * (ground.step / block / 2),
        repeated_in(error, draft.flow.step, box.slices) / 2,
    ]  # fmt: skip
    cues = np.array([*_comparisons([block_means(one, block) for one in pictures]), *_in_blocks(facts, block)])
    cues /= 1 + np.abs(cues)
    return Choices(pictures, np.moveaxis(cues, 0, 2))


def _comparisons(pictures: list[np.ndarray]) -> list[np.ndarray]:
    """Differences only, so that no colour of the few things that the network has learned from means anything."""
    greys, usual = [*map(channel_mean, pictures[:SOLID])], cv2.blur(pictures[RESULT], (21, 21))
    return [
        *cv2.split(6 * (pictures[RESULT] - usual)), *cv2.split(6 * (pictures[SHOWN] - usual)),
        *(10 * (greys[RESULT] - greys[other]) for other in (NEAREST, SEEN)),
        *(10 * channel_max(cv2.absdiff(pictures[one], pictures[other])) for one, other in PAIRS),
        *(8 * cv2.morphologyEx(grey, cv2.MORPH_GRADIENT, SQUARE) for grey in greys),
    ]  # fmt: skip


def _in_blocks(planes: list[np.ndarray], block: int) -> list[np.ndarray]:
    return [block_means(np.asarray(plane, np.float32), block) for plane in planes]


def _depth(mask: np.ndarray, block: int) -> np.ndarray:
    """The distance from its border in units of four blocks, negative outside."""
    return np.asarray((distance_outside(mask) - distance_outside(~mask)) / (4 * block))
