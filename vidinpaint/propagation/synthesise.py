"""Pixels that no frame shows: synthesised on a few key frames, and propagated from there to all others.

A key frame (`key_frames.py`) is inpainted by an image method. Its pixels are then known and are propagated
along the flow like any others, so that what was synthesised once is the same in every frame.
"""

from collections.abc import Callable, Iterator
from functools import partial

import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.core.errors import MaskCoverageError
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.numerics.threads import shared_out
from vidinpaint.propagation.calmer_frames import calmer_frames
from vidinpaint.propagation.full_size_luma import forget_luma
from vidinpaint.propagation.key_frames import key_frames
from vidinpaint.propagation.propagate import LENIENT, propagate_once
from vidinpaint.propagation.remainder import fill_remainder

InpaintFrame = Callable[[int, np.ndarray, np.ndarray], np.ndarray]


def synthesise_remaining(
    pixels: np.ndarray,
    unknown: np.ndarray,
    flow: FlowPair,
    inpaint: InpaintFrame,
    inpaint_remainder: InpaintImage | None = None,
    doubted: np.ndarray | None = None,
    preference: np.ndarray | float = 1.0,
    strain: np.ndarray | None = None,
    luma: np.ndarray | None = None,
    spacing: int = 0,
    at_once: int = 1,
    inpaint_several: InpaintFrame | None = None,
    masks: np.ndarray | None = None,
) -> np.ndarray:
    """Inpaint all unknown pixels, in place; returns int16 (T, H, W): the key frame a pixel came from, -1 for none.

    pixels, unknown    float32 (T, H, W, 3) in [0, 1], and bool (T, H, W)
    inpaint            (t, image (H, W, 3), mask (H, W)) -> image, for key frames
    inpaint_remainder  (image, mask) -> image, for cracks that remain at the end. Default: smooth interpolation
    doubted, strain    see `propagate_once`
    luma               see `full_size_luma.py`; `inpaint` fills that of key frames. Default: there is none
    at_once            threads that may call `inpaint_several` and `inpaint_remainder` at the same time. Default: 1
    inpaint_several    as `inpaint`, for several key frames in one round, none of which lasts long. Default: `inpaint`
    masks              bool (T, H, W), True = inpaint: some may get `calmer_frames`. Default: none do
    The other parameters are those of `key_frames`. Of several in one round, a pixel counts as from the nearest.
    """
    origin = np.full(unknown.shape, -1, np.int16)

    def complete(inpaint: InpaintFrame, keys: list[int]) -> None:
        for key in keys:
            pixels[key] = inpaint(key, pixels[key], unknown[key])
            unknown[key] = False

    def spread(keys: list[int], before: np.ndarray) -> None:
        must_fit = len(keys) == 1
        propagate_once(pixels, unknown, flow, LENIENT, strain=strain, doubted=doubted, luma=luma, must_fit=must_fit)
        nearest = np.array(keys, np.int16)[np.abs(np.subtract.outer(range(len(origin)), keys)).argmin(1)]
        np.copyto(origin, nearest[:, None, None], where=before & ~unknown)

    for key, part in _in_calmer_frames(unknown, flow, preference, masks):
        before = unknown.copy()
        complete(inpaint, [key])
        unknown[key] = before[key] & ~part
        if luma is not None:
            forget_luma(luma[key], unknown[key])
        spread([key], before)
    for keys in key_frames(unknown, flow, preference, spacing):
        before = unknown.copy()
        shares = [keys[first::at_once] for first in range(min(at_once, len(keys)))]
        shared_out(partial(complete, inpaint if len(keys) == 1 else inpaint_several or inpaint), shares)
        spread(keys, before)
    fully_masked = unknown.all((1, 2))
    unknown[fully_masked] = False
    fill_remainder(pixels, unknown, inpaint_remainder, doubted, at_once)
    unknown[:] = False
    usable = np.flatnonzero(~fully_masked)
    for t in np.flatnonzero(fully_masked):
        if not len(usable):
            actual = "a window that the masks cover completely"
            raise MaskCoverageError("at least one known pixel in each window", actual, "Make the masks smaller.")
        pixels[t] = pixels[usable[np.argmin(np.abs(usable - t))]]
    return origin


def _in_calmer_frames(
    unknown: np.ndarray, flow: FlowPair, preference: np.ndarray | float, masks: np.ndarray | None
) -> Iterator[tuple[int, np.ndarray]]:
    """The `calmer_frames` for the first key frame, apart from those with nothing to fill or nothing known."""
    disturbed = flow.passing_pixels(*unknown.shape[1:]) if flow.with_passing else None
    if masks is not None and disturbed is not None and (keys := next(key_frames(unknown, flow, preference), None)):
        found = calmer_frames(masks, disturbed, keys[0])
        yield from ((key, part) for key, part in found if unknown[key][part].any() and not unknown[key].all())
