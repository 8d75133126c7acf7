"""`separate_companions`: beside somebody who stays, each inpainted pixel becomes either that companion or the ground.

Under a mask, completed flow changes gradually from the companion's motion to the ground's. So it drags bits of the
companion along, and synthesis spreads these like smoke, although other frames show the ground there. The rim that is
added to a tight mask also bites into the companion. A small network chooses among pictures that exist already, and
paints nothing; it was trained by `benchmarks/train_companions.py`.
"""

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.numerics.channels import channel_max, per_channel, pixels_in, put_pixels
from vidinpaint.numerics.morphology import dilate, erode
from vidinpaint.numerics.resampling import repeated
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.companions.choices import CUES, PICTURES, RESULT, SEEN, SHOWN, Draft, choices_in
from vidinpaint.propagation.companions.ground import GroundViews
from vidinpaint.propagation.companions.nearness import companion_nearness
from vidinpaint.propagation.companions.solidity import are_solid
from vidinpaint.weights.catalogue import COMPANIONS
from vidinpaint.weights.tiled_network import TiledNetwork

CONTEXT = 12  # blocks around what may change
SIDES = 32  # blocks of which those of a box are a multiple: OpenCV prepares the network anew for each size
SOFT, AVERAGED = 0.8, 5  # blocks: the blur of the weights, whose edges are ragged; the side of local means
DISTINCT, EDGE = 0.12, 12
"""Difference of a companion from the ground, and blocks from it within which the clip's own pixels may come back.
Elsewhere they brought back specks of the object."""
FAINT = 0.015  # a smaller change clears nothing, and may draw the object's outline


def separate_companions(draft: Draft, block: int) -> None:
    """Change written pixels of the draft's canvas, in place; block: pixels along a side of one for the network.

    Not all pairs of its frames may be static. Raises WeightsError if the network's file is damaged.
    """
    pixels, inpainted = draft.canvas.pixels, draft.canvas.inpainted
    ground = GroundViews(pixels, inpainted, draft.flow)
    if not are_solid(pixels, inpainted, draft.flow, ground):
        return
    sampled = np.ascontiguousarray(inpainted[:, :: ground.step, :: ground.step])
    nearness = companion_nearness(ground.speed > 0, sampled, ground.step / block)
    network = TiledNetwork(COMPANIONS, "our network 'companions'", CUES, PICTURES)

    def separated(t: int) -> tuple[np.ndarray, np.ndarray]:
        """The flat places that change, and their colours."""
        share = repeated(nearness[t], ground.step, *inpainted.shape[1:]) * draft.written[t]
        changes = share > 0
        box = _box_around(changes, block)
        pictures, cues = choices_in(draft, ground, t, box, block)
        change = _change(pictures, network(cues), draft.written[t, *box.slices], block)
        old, change = (pixels_in(each, changes[box.slices]) for each in (pictures[RESULT], change))
        return np.flatnonzero(changes), old + per_channel(share[changes]) * change

    frames = np.flatnonzero((nearness * draft.written[:, :: ground.step, :: ground.step]).any((1, 2))).tolist()
    for t, (places, colours) in zip(frames, in_threads(separated, frames)):  # all have seen the frames unchanged
        put_pixels(pixels[t], places, colours.clip(0, 1))


def _change(pictures: list[np.ndarray], weights: np.ndarray, written: np.ndarray, block: int) -> np.ndarray:
    """float32 (H, W, 3): what is added to the result, by weights float32 (h, w, PICTURES); written bool (H, W)."""
    weights = cv2.resize(cv2.GaussianBlur(weights, (0, 0), SOFT), None, fx=block, fy=block)
    shares = [*cv2.split(weights[: written.shape[0], : written.shape[1]])]
    stands_out = (channel_max(cv2.absdiff(pictures[RESULT], pictures[SEEN])) > DISTINCT) & ~written
    body = erode(stands_out, block, "square")
    shares[SHOWN] *= _averaged(dilate(body, EDGE * block).astype(np.float32), block)
    change = sum((one - pictures[RESULT]) * per_channel(share) for one, share in zip(pictures, shares))
    size = _averaged(channel_max(np.abs(change)) * written, block)
    return np.asarray(change * per_channel(np.clip(size / FAINT - 1, 0, 1)))


def _averaged(values: np.ndarray, block: int) -> np.ndarray:
    return cv2.blur(values, (AVERAGED * block | 1,) * 2)


def _box_around(changes: np.ndarray, block: int) -> Box:
    x, y, *size = cv2.boundingRect(changes.view(np.uint8))
    room, unit = changes.shape[::-1], SIDES * block
    sides = np.minimum(-(-np.add(size, 2 * CONTEXT * block) // unit) * unit, room)
    return Box(*np.clip((x, y) - (sides - size) // 2, 0, room - sides).tolist(), *sides.tolist())
