"""`show_passers_by`: where something passes a mask that stays, its pixels are propagated along their own motion.

The background is complete by then, and only what moves in the disturbed region is written: a bit that goes astray
cannot stay behind.
"""

import cv2
import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.core.clip import ReadPixels
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max, lengths, per_channel, pixels_where
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import repeated
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.flicker import reduce_flicker
from vidinpaint.propagation.propagate import LENIENT, STRICT, propagate_once

CONTEXT = 12  # frames before the first and after the last disturbed one that are sources
MIN_MOTION, AROUND = 1.0, 4  # pixels per frame over the ground, and pixels around what moves so
AVERAGED = (7, 7)  # pixels, so that texture is no thing where the background beside a mask is only continued
DIFFERENT, BESIDE = 20 / 255, 16  # of a thing from the background, and samples of flow that it may reach in at rest
FAINT, OPAQUE = 10 / 255, 50 / 255  # change of the background up to which it shows fully, and from which on not at all


def show_passers_by(
    frames: ReadPixels,
    masks: np.ndarray,
    region: np.ndarray,
    flow: FlowPair,
    completed: np.ndarray,
    owned: slice,
    inpaint: InpaintImage,
) -> None:
    """Change the completed frames in place; beside the masks, too, whose chroma is computed from both sides.

    frames     reads T of them, of one exposure; masked pixels are never read
    masks      bool (T, H, W), True = inpaint
    region     bool (T, H, W), see `disturbed_region`
    flow       between the T frames: of the background, and `with_passing`
    completed  float32 (t, H, W, 3): the frames `owned`, with the background under the masks and in the region
    inpaint    (image, mask) -> image, for the parts of a passer-by that no frame shows
    """
    disturbed = owned.start + np.flatnonzero((region[owned] & masks[owned]).any((1, 2)))
    if not (len(disturbed) and flow.with_passing):
        return
    read = slice(max(0, disturbed[0] - CONTEXT), min(len(masks), disturbed[-1] + CONTEXT + 1))
    own_flow, hidden = flow.with_passing, masks[read]
    pixels, wanted = np.empty((*hidden.shape, 3), np.float32), np.zeros_like(hidden)

    def prepare(t: int) -> None:
        number = t - read.start
        pixels[number] = frames(t, Box(0, 0, *masks.shape[:0:-1]))
        if owned.start <= t < owned.stop:
            background = completed[t - owned.start]
            pixels[number] = pixels_where(masks[t], background, pixels[number])
            seen = channel_max(np.abs(cv2.blur(pixels[number] - background, AVERAGED))) > DIFFERENT
            moving = repeated(_moves(own_flow, flow, t), flow.step, *masks.shape[1:])
            wanted[number] = masks[t] & region[t] & (dilate(moving, AROUND) | dilate(seen, BESIDE * flow.step))

    in_threads(prepare, range(read.start, read.stop))
    unknown, own_flow, strain = wanted.copy(), own_flow.cut(read), np.zeros(wanted.shape, np.uint8)
    propagate_once(pixels, unknown, own_flow, STRICT, strain=strain, doubted=hidden)  # from what was really seen
    propagate_once(pixels, unknown, own_flow, LENIENT, strain=strain, doubted=hidden & ~wanted)  # no background
    both = [(t - read.start, completed[t - owned.start]) for t in disturbed]
    in_threads(lambda one: _close(pixels[one[0]], unknown[one[0]], one[1], inpaint), both)
    reduce_flicker(pixels, wanted, own_flow)
    for number, background in both:
        background[:] = pixels_where(wanted[number] | ~hidden[number], pixels[number], background)


def _moves(flow: FlowPair, ground: FlowPair, t: int) -> np.ndarray:
    """bool (h, w): the samples of a frame that move over the ground, both before and after it."""
    after, before = min(t, len(flow.forward) - 1), max(t - 1, 0)
    ahead, behind = flow.forward[after] - ground.forward[after], flow.backward[before] - ground.backward[before]
    return np.asarray(np.minimum(lengths(ahead), lengths(behind)) > MIN_MOTION)


def _close(picture: np.ndarray, unknown: np.ndarray, background: np.ndarray, inpaint: InpaintImage) -> None:
    """What was not found in a picture float32 (H, W, 3) becomes background, in the colours around it; in place.

    Where these are not its own, it would shine through the passer-by, who is continued instead.
    """
    change = picture - background
    interpolate_in_place(change[None], unknown[None])
    picture[:] = np.clip(background + change, 0, 1)
    share = unknown * np.clip((channel_max(np.abs(change)) - FAINT) / (OPAQUE - FAINT), 0, 1)
    if share.any() and not unknown.all():
        picture += per_channel(share) * (inpaint(picture, unknown) - picture)
