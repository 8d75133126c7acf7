"""`with_local_cuts`: no trace leads from one picture into another that takes its place in a part of the frame.

A window opens on a screen, or an inset cuts to another scene, while the shot goes on around it. Flow may be consistent
across such a change; but most known pixels there differ from those to which it leads. They do so only once, whereas
what moves too fast for the flow differs in every frame; and they are unrelated, whereas a flash keeps the picture.
"""

from dataclasses import replace
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.flow.downscaling import downscaled
from vidinpaint.numerics.channels import channel_mean, lengths
from vidinpaint.numerics.correlation import correlation
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.local_mean import local_mean
from vidinpaint.numerics.morphology import parts_at
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads

HALVINGS = 2  # of the frames that are compared, so that small errors of the flow do not count
CHANGED = 30 / 255  # mean difference of a block's colours
QUIET = 2  # pairs of frames before and after a cut in which a block does not change; 1 may be a repeated frame
SIGMA, MIN_SHARE = 6.0, 0.6  # blocks over which the changed ones are counted, and their share in a cut
MIN_SHARE_BESIDE = 0.15  # up to which a cut goes on: in its corners, and under masks that lie across its edge
MAX_SPEED = 12  # pixels per frame of the camera; where it is faster, flow fails now and then, and that is no cut
MOST = 0.5  # share of consistent flow from which one fast step is the jump of a page, whose new lines are no cut
MAX_CORRELATION = 0.85  # of the grey levels before and after a cut


class _Pair(NamedTuple):
    """Blocks (h, w) of a frame: its grey levels, those of the next along the flow, where both are known, and differ."""

    before: np.ndarray
    after: np.ndarray
    compared: np.ndarray
    changed: np.ndarray

    @classmethod
    def of(cls, pixels: np.ndarray, hidden: np.ndarray, flow: np.ndarray) -> "_Pair":
        """From two downscaled frames, their masks, and the flow between them at its own size."""
        side = 1 << HALVINGS
        motion = flow[::side, ::side] / np.float32(side)
        before, after = pixels[0], warped(pixels[1], motion)
        compared = ~hidden[0] & (warped(hidden[1].astype(np.float32), motion) == 0)
        changed = compared & (channel_mean(np.abs(after - before)) > CHANGED)
        return cls(channel_mean(before), channel_mean(after), compared, changed)

    def replaced(self, once: np.ndarray) -> np.ndarray:
        """bool (h, w): the cut, also under the masks; once: the blocks that change in no pair close by."""
        share = local_mean((self.changed & once).astype(np.float32), self.compared, SIGMA)
        sure = self.compared & (share > MIN_SHARE)
        if not sure.any() or _are_alike(self.before[sure], self.after[sure]):
            return np.zeros_like(sure)
        return parts_at(sure, push_pull(share[..., None], self.compared)[..., 0] > MIN_SHARE_BESIDE)


def with_local_cuts(flow: FlowPair, frames: np.ndarray, masks: np.ndarray) -> FlowPair:
    """The flow, with errors of `NOT_FOLLOWED` where the picture is replaced from one frame to the next.

    frames float32 (T, H, W, 3) RGB in [0, 1] and masks bool (T, H, W), True = unknown, have the size of the flow.
    """
    if flow.static.all():
        return flow
    pixels, hidden = downscaled(frames, masks, HALVINGS)
    numbers = range(len(flow.static))
    pairs = in_threads(lambda t: _Pair.of(pixels[t : t + 2], hidden[t : t + 2], flow.forward[t]), numbers)
    speeds = lengths(flow.camera[0])

    def cut(t: int) -> np.ndarray:
        close = slice(max(0, t - QUIET), t + QUIET + 1)
        is_scrolled = speeds[t] > MAX_SPEED and np.mean(flow.forward_error[t] <= 1) > MOST
        if is_scrolled or np.median(speeds[close]) > MAX_SPEED:
            return np.zeros_like(pairs[t].changed)
        return pairs[t].replaced(np.sum([pair.changed for pair in pairs[close]], 0) == 1)

    cuts = {t: blocks for t, blocks in enumerate(in_threads(cut, numbers)) if blocks.any()}
    if not cuts:
        return flow
    forward, backward = flow.forward_error.copy(), flow.backward_error.copy()
    for t, blocks in cuts.items():
        where = cv2.resize(blocks.view(np.uint8), masks.shape[:0:-1], interpolation=cv2.INTER_NEAREST) > 0
        forward[t][where] = backward[t][where] = NOT_FOLLOWED
    return replace(flow, forward_error=forward, backward_error=backward)


def _are_alike(first: np.ndarray, second: np.ndarray) -> bool:
    """Whether grey levels (N,) show the same in another light."""
    return correlation(first - first.mean(), second - second.mean()) > MAX_CORRELATION
