"""EstimateFlow: optical flow between the frames of a crop, also under the mask."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, ClassVar, NamedTuple

import numpy as np

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.flow_pair import FlowPair
from vidinpaint.core.graph import Phase
from vidinpaint.core.registry import build, load, names
from vidinpaint.core.settings import Settings, Table, setting
from vidinpaint.core.window import Box
from vidinpaint.flow.automatic import best_method
from vidinpaint.flow.downscaling import (
    BEHIND_OBJECTS,
    LONGEST,
    Frames,
    downscaled,
    downscaling_steps,
    hides_large_object,
    longest_side,
)
from vidinpaint.flow.estimate import Guess, corrected_flow, first_flow, refined_flow
from vidinpaint.flow.followed_things import block_followed_things
from vidinpaint.flow.interface import FlowMethod
from vidinpaint.flow.learned_completion import LearnedCompletion
from vidinpaint.flow.local_cuts import with_local_cuts
from vidinpaint.flow.multi_step import with_multi_step
from vidinpaint.flow.second_pass import needs_second_pass
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.telea import Telea
from vidinpaint.masks.fit import MaskFit
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.propagation.drift import correct_drift
from vidinpaint.propagation.motion_choice import follows_background, follows_object
from vidinpaint.propagation.propagate import propagate
from vidinpaint.propagation.synthesise import synthesise_remaining
from vidinpaint.propagation.thin_parts import are_strokes, come_and_go
from vidinpaint.weights.catalogue import portable
from vidinpaint.weights.running import check_devices_of, hardware_for

MARGIN = 64  # pixels around what is unknown in which things may move
NEARLY_ALL = 0.75  # of a crop: copying a larger part takes as long as it saves, and more memory
FEW_PIXELS = 16_000_000
"""Of all frames of a crop: up to so many, the strokes of a logo get flow of twice the size."""
AUTO, RAFT = "auto", "raft"


class _MaskKind(NamedTuple):
    """follows, outlined: see `first_flow`; strokes: whether the masks are as thin as letters."""

    follows: bool
    outlined: bool
    strokes: bool


@dataclass(frozen=True)
class EstimateFlow(Settings):
    """Estimates flow around the mask, completes it under the mask, and can refine it on a draft of the result.

    The background's motion alone is not refined: beside an object, a draft still shows its shadow. `options` holds the
    settings of each flow method by its name.
    """

    method: str = setting("masked_dis", "Flow method, or auto: RAFT if good weights are installed, else masked_dis.")
    longest: int = setting(
        LONGEST,
        "Longer side of a frame above which flow is estimated on downscaled frames; five sixths of it behind a large"
        " object.",
        low=64, unit="pixels",
    )  # fmt: skip
    passes: int = setting(
        0,
        "1: completed flow only; 2 or more: refined on a draft of the result; 0: 2 where the flow is inconsistent and"
        " has had no `correction`.",
        low=0, high=4,
    )  # fmt: skip
    options: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    correction: bool = setting(True, "Whether a small network corrects the flow of masked_dis, except under strokes.")
    drift: bool = setting(True, "Whether flow under moving masks is corrected by matching what goes in and comes out.")
    multi_step: bool = setting(True, "Whether slow motion is also measured over several frames, against drift.")
    followed_things: bool = setting(True, "Whether what a fast camera follows is kept from coming in as background.")
    learned: bool = setting(False, "Whether a small bundled network helps to complete flow under the mask.")
    note: str = setting("", "Why this method was selected; for the report.", internal=True)
    name: ClassVar[str] = "flow"
    phase: ClassVar[Phase] = "compute"

    def __post_init__(self) -> None:
        super().__post_init__()
        for name in {self.method, *self.options} - {AUTO}:
            self._build_method(name)

    def method_classes(self) -> dict[str, type]:
        """Every flow method, by the name under which `options` may hold its settings."""
        return {name: load("flow_methods", name) for name in names("flow_methods")}

    def check_devices(self) -> None:
        """See `Graph.check_devices`."""
        if self.method != AUTO:
            check_devices_of(self._build_method(self.method))

    @property
    def needs(self) -> str:
        """See `Graph.needs`."""
        return "" if self.method == AUTO else hardware_for(self._build_method(self.method))

    def resolved(self) -> Table:
        """See `Graph.resolved`; raises at once where a method cannot run."""
        self._initial_guess()
        if self.method == AUTO:
            method, weights, reason = best_method(self._build_method(RAFT).weights if RAFT in self.options else "")
            return {"method": method, "note": reason, **({RAFT: {"weights": weights}} if weights else {})}
        if self.method == RAFT:
            return {RAFT: {"weights": portable(self._build_method(RAFT).path)}}
        return {}

    def __call__(
        self,
        clip: Clip,
        mask_fit: MaskFit,
        at_rest: Canvas,
        crop: Box | None = None,
        without_objects: Sequence[Box] = (),
    ) -> FlowPair:
        unknown = at_rest.unfilled
        if not unknown.any():
            return FlowPair.zero(*unknown.shape)  # nobody needs it
        size = clip.width // at_rest.block, clip.height // at_rest.block
        outlined = mask_fit.outlined and crop not in without_objects
        kind = _MaskKind(follows_object(at_rest.inpainted), outlined, are_strokes(unknown, size[1]))
        method: FlowMethod = self._build_method(self.method)
        matches_finer = kind.follows and not kind.strokes and method.completes
        steps = self._steps(unknown, size, at_rest.block, kind, matches_finer)
        finer = downscaled(at_rest.pixels, unknown, steps - 1) if steps and matches_finer else None
        frames, unknown = downscaled(at_rest.pixels, unknown, steps)
        method = method.for_downscaled(steps + at_rest.block.bit_length() - 1)
        if steps and kind.strokes and not kind.follows:
            method = method.for_thin_masks()

        def estimate(frames: np.ndarray, mask: np.ndarray, finer: Frames | None) -> FlowPair:
            flow = self._estimate(method, frames, mask, finer, kind)
            if self.multi_step:
                stay = not (kind.follows or come_and_go(mask))
                flow = with_multi_step(flow, partial(self._estimate, method, finer=None, kind=kind), frames, mask, stay)
            if self.drift and kind.follows and not kind.strokes:
                correct_drift(frames, mask, flow)
            if self.followed_things and not (flow.background or flow.static.all()):
                block_followed_things(flow, frames, mask)
            return with_local_cuts(flow, frames, mask)

        rests = at_rest.is_from(Source.PROPAGATED).any()  # the camera does, and so does what is farther away
        around = _surroundings(at_rest.unfilled, steps, *unknown.shape[1:]) if rests else None
        if not around or around.area > NEARLY_ALL * unknown[0].size:
            return estimate(frames, unknown, finer).scaled(1 << steps)
        frames, mask = (np.ascontiguousarray(each[:, *around.slices]) for each in (frames, unknown))
        flow = estimate(frames, mask, finer and _doubled_part(finer, around))
        return flow.placed(around, *unknown.shape[1:]).scaled(1 << steps)

    def _steps(
        self, unknown: np.ndarray, size: tuple[int, int], block: int, kind: _MaskKind, matches_finer: bool
    ) -> int:
        """How often a crop of frames of this size (W, H) is halved; matches_finer: whether `match_finer` follows."""
        steps = downscaling_steps(*size, longest_side(self.longest, block, unknown[0].size / (size[0] * size[1])))
        if kind.strokes and not (kind.follows or come_and_go(unknown)) and unknown.size <= FEW_PIXELS:
            return max(0, steps - 1)
        may_halve = matches_finer and kind.outlined and max(size) > BEHIND_OBJECTS * self.longest
        return 1 if not steps and may_halve and hides_large_object(unknown) else steps

    def _estimate(
        self, method: FlowMethod, frames: np.ndarray, mask: np.ndarray, finer: Frames | None, kind: _MaskKind
    ) -> FlowPair:
        follows, outlined, strokes = kind
        layers = self._has_layers() and not strokes
        corrects = self.correction and method.completes and not (self.learned or strokes)
        first = first_flow(method, frames, mask, self._initial_guess(), follows, outlined, layers, corrects, finer)
        flow = first.background if follows_background(frames, mask, first, outlined) else first.completed
        is_background = first.hides_all and first.completed is first.background
        del first  # large, and no longer needed
        if corrects and flow.with_passing:
            return replace(flow, with_passing=corrected_flow(frames, mask, flow.with_passing))
        if flow.background or flow.static.all():
            return flow
        if corrects:
            flow = corrected_flow(frames, mask, flow)
        if is_background:
            return replace(flow, background=True)
        is_final = corrects or (outlined and method.completes)  # beside an object, a draft shows its edge and shadow
        passes = self.passes or (2 if not is_final and needs_second_pass(flow, mask, follows) else 1)
        for _ in range(passes - 1):
            flow = refined_flow(method, _draft(frames, mask, flow), mask, flow)
        return flow

    def _has_layers(self) -> bool:
        return False

    def _initial_guess(self) -> Guess | None:
        return LearnedCompletion() if self.learned else None

    def _build_method(self, name: str) -> Any:
        return build("flow_methods", name, self.options.get(name, {}))


@dataclass(frozen=True)
class EstimateFlowInLayers(EstimateFlow):
    """Estimates flow around the mask and completes it under the mask; what passes by may get a flow of its own.

    For pipelines with `ShowThingsBehind`, which brings that back.
    """

    layers: bool = setting(
        True, "Whether the background behind a mask that stays is completed first, without whoever passes by."
    )

    def _has_layers(self) -> bool:
        return self.layers


def _surroundings(unknown: np.ndarray, steps: int, height: int, width: int) -> Box:
    """The box of all unknown pixels, bool (T, H, W), in frames downscaled to height x width, and `MARGIN` around it."""
    box = bounding_box(np.asarray(unknown.any(0)))
    assert box  # its callers have unknown pixels
    blocks = Box(box.x >> steps, box.y >> steps, (box.width >> steps) + 2, (box.height >> steps) + 2)
    return blocks.expanded(MARGIN, MARGIN, width, height)


def _doubled_part(finer: Frames, box: Box) -> Frames:
    """What frames of twice the size show of a box."""
    region = box.in_pixels(2, Box(0, 0, *finer[1].shape[:0:-1])).slices
    return finer[0][:, *region], finer[1][:, *region]


def _draft(frames: np.ndarray, mask: np.ndarray, flow: FlowPair) -> np.ndarray:
    """A quick result on which flow can be estimated: float32 (T, h, w, 3)."""
    pixels, unknown = frames.copy(), mask.copy()
    strain = propagate(pixels, unknown, flow)
    synthesise_remaining(
        pixels, unknown, flow, lambda _, image, gaps: inpaint_array(Telea(), image, gaps), strain=strain
    )
    return pixels
