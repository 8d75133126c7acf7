"""`FlowPair`: motion between neighbouring frames, both ways, and how far the two ways agree."""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import NamedTuple

import numpy as np

from vidinpaint.core.window import Box

NOT_FOLLOWED = np.float32(1e6)  # forward-backward error where no flow was estimated, or the picture is replaced
CAMERA_RESTS = 0.02  # pixels per frame of `camera_motion` below which the camera is static
GRID = 8  # pixels between the samples of which it is the median
MAX_UNEXPLAINED = 0.3  # of a change of motion, in the median, if the camera has caused it
_PER_PAIR = ("forward", "backward", "forward_error", "backward_error", "static")


def camera_motion(flow: np.ndarray) -> np.ndarray:
    """float32 (P, 2): the median motion in pixels per frame of each field of float32 flow (P, H, W, 2)."""
    samples = np.moveaxis(sampled_flow(flow, GRID), 3, 1)
    return _medians(samples.reshape(-1, 2, samples[0, 0].size if len(flow) else 1))


def camera_speed(flow: np.ndarray) -> float:
    """Pixels per frame of the `camera_motion`, in the median of all fields."""
    return float(np.median(np.linalg.norm(camera_motion(flow), axis=1)))


def sampled_flow(flow: np.ndarray, every: int) -> np.ndarray:
    """A copy of flow[:, ::every, ::every]; as complex numbers, NumPy copies its vectors five times as fast."""
    vectors = np.ascontiguousarray(flow, np.float32).view(np.complex64)
    return vectors[:, ::every, ::every].copy().view(np.float32)


def _jerks(changes: np.ndarray) -> np.ndarray:
    """(P,): pixels per frame, in the median, by which changes of flow (P, h, w, 2) roll or zoom; 0 unless all does."""
    places = np.indices(changes.shape[1:3], np.float32).reshape(2, -1)
    own = np.ascontiguousarray(np.moveaxis(changes, 3, 1)).reshape(-1, 2, places.shape[1])
    places, own = (each - each.mean(-1, np.float32, keepdims=True) for each in (places, own))
    affine = own @ places.T / np.maximum(np.square(places).sum(1), 1) @ places  # x and y are orthogonal
    jerk, left = (_medians(np.sqrt(np.square(each).sum(1))) for each in (affine, own - affine))
    return np.where(left < MAX_UNEXPLAINED * jerk, jerk, 0)


def _medians(values: np.ndarray) -> np.ndarray:
    """Along the last axis; several times faster than `np.median`."""
    ordered, count = np.sort(values), values.shape[-1]
    return np.asarray((ordered[..., (count - 1) // 2] + ordered[..., count // 2]) / 2, np.float32)


@dataclass(frozen=True)
class FlowPair:
    """Optical flow as (dx, dy) in pixels, float32.

    forward         (T - 1, H, W, 2): a pixel p of frame t is at p + forward[t](p) in frame t + 1
    backward        (T - 1, H, W, 2): a pixel p of frame t + 1 is at p + backward[t](p) in frame t
    forward_error   (T - 1, H, W): normalised forward-backward error of `forward`; up to 1 is consistent
    backward_error  (T - 1, H, W): the same of `backward`
    static          bool (T - 1,): pairs between which nothing moves (flow zero everywhere)
    step            pixels from one sample to the next, down and across, 1 or a power of 2; H and W above are then those
                    of the frames over `step`, rounded up, while (dx, dy) stay in pixels of the frames
    background      whether it is the background's motion alone, under the masks and beside them: what changes along it
                    there is a remnant of the object
    passing         bool (T, H, W): what passes by beside the masks, and is no background. Default: None, nothing does
    with_passing    where `passing` is a `disturbed_region`: the flow of all that moves in it. Default: None, it is not
    """

    forward: np.ndarray
    backward: np.ndarray
    forward_error: np.ndarray
    backward_error: np.ndarray
    static: np.ndarray
    step: int = 1
    background: bool = False
    passing: np.ndarray | None = None
    with_passing: "FlowPair | None" = None

    def __post_init__(self) -> None:
        pairs, height, width, _ = self.forward.shape
        for name, shape in (
            ("backward", self.forward.shape),
            ("forward_error", (pairs, height, width)),
            ("backward_error", (pairs, height, width)),
            ("static", (pairs,)),
        ):
            if getattr(self, name).shape != shape:
                raise ValueError(f"expected {name} of shape {shape}, found {getattr(self, name).shape}")
        for name in _PER_PAIR[:-1]:  # as kernels read them
            object.__setattr__(self, name, np.ascontiguousarray(getattr(self, name), np.float32))

    @classmethod
    def zero(cls, T: int, height: int, width: int) -> "FlowPair":
        """The flow of T frames of height x width pixels in which nothing moves."""
        shape = (max(T - 1, 0), height, width)
        forward, backward = (np.zeros((*shape, 2), np.float32) for _ in range(2))  # unlike copies, they take no memory
        return cls(forward, backward, np.zeros(shape, np.float32), np.zeros(shape, np.float32), np.ones(shape[0], bool))

    def cut(self, frames: slice) -> "FlowPair":
        """The flow between some consecutive frames; `frames` is a slice with start and stop."""
        pairs = slice(frames.start, max(frames.start, frames.stop - 1))
        passing = None if self.passing is None else self.passing[frames]
        parts = {name: getattr(self, name)[pairs] for name in _PER_PAIR}
        return replace(self, passing=passing, with_passing=self.with_passing and self.with_passing.cut(frames), **parts)

    def copy(self) -> "FlowPair":
        """With arrays of its own; without `passing`."""
        copies = {name: getattr(self, name).copy() for name in _PER_PAIR}
        return replace(self, passing=None, with_passing=None, **copies)

    def scaled(self, step: int) -> "FlowPair":
        """The flow of frames that are `step` times as large; it takes over the arrays, and changes them."""
        if step == 1:
            return self
        for motion in (self.forward, self.backward):
            motion *= np.float32(step)
        return replace(self, step=self.step * step, with_passing=self.with_passing and self.with_passing.scaled(step))

    def placed(self, box: Box, height: int, width: int) -> "FlowPair":
        """The flow in a frame of height x width samples of which this is the box; around it nothing may be followed."""
        if self.forward.shape[1:3] == (height, width):
            return self
        pairs, region = len(self.static), (slice(None), *box.slices)
        forward, backward = (np.zeros((pairs, height, width, 2), np.float32) for _ in range(2))
        forward[region], backward[region] = self.forward, self.backward
        errors = [np.full((pairs, height, width), NOT_FOLLOWED) for _ in range(2)]
        errors[0][region], errors[1][region] = self.forward_error, self.backward_error
        passing = None
        if self.passing is not None:
            passing = np.zeros((pairs + 1, height, width), bool)
            passing[region] = self.passing
        with_passing = self.with_passing and self.with_passing.placed(box, height, width)
        return FlowPair(
            forward, backward, errors[0], errors[1], self.static, self.step, self.background, passing, with_passing
        )

    def passing_pixels(self, height: int, width: int) -> np.ndarray | None:
        """`passing` for every pixel of the frames, bool (T, height, width)."""
        if self.passing is None or self.step == 1:
            return self.passing
        return self.passing.repeat(self.step, 1).repeat(self.step, 2)[:, :height, :width]

    @cached_property
    def camera(self) -> tuple[np.ndarray, np.ndarray]:
        """`camera_motion` of both ways."""
        return camera_motion(self.forward), camera_motion(self.backward)

    @cached_property
    def shake(self) -> np.ndarray:
        """float32 (T - 1,), pixels per frame: how far roll or zoom differ from those of the pair before or after."""
        jerks = np.zeros(len(self.forward) + 1, np.float32)
        jerks[1:-1] = _jerks(np.diff(sampled_flow(self.forward, 2 * GRID), axis=0))
        return np.asarray(np.maximum(jerks[:-1], jerks[1:]))

    @property
    def forward_ok(self) -> np.ndarray:
        """bool (T - 1, H, W): where `forward` is consistent."""
        return self.forward_error <= 1

    @property
    def backward_ok(self) -> np.ndarray:
        """bool (T - 1, H, W): where `backward` is consistent."""
        return self.backward_error <= 1


class FirstFlow(NamedTuple):
    """Flow around the masks, and two answers to what moves under them.

    completed   as the pixels around the masks move, things that move by themselves included
    background  as the background moves, but for what `keep_partly_hidden` finds; the same object without a choice
    hides_all   whether hardly anything that moves reaches out of the masks, which speaks for the background's motion
    """

    completed: FlowPair
    background: FlowPair
    hides_all: bool = False
