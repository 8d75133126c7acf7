"""`WindowRun`: reads, computes and writes the windows of a clip; every runner calls it."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from time import monotonic
from typing import Any

import numpy as np

from vidinpaint.checking.record import WindowCheck
from vidinpaint.core.canvas import Canvas
from vidinpaint.core.graph import CHECKED, FINISHED, MASK, PLAN, WRITTEN, Graph, Phase
from vidinpaint.core.neighbours import LastFrame, Neighbours
from vidinpaint.core.progress import Progress
from vidinpaint.core.unused_memory import return_unused_memory
from vidinpaint.core.window import Plan, Window
from vidinpaint.execution.runners.debug_images import write_debug_images
from vidinpaint.execution.runners.last_frames import LastFrames
from vidinpaint.execution.runners.retries import Crops, best_attempt, needed_by_retry
from vidinpaint.execution.runners.stage_watch import StageWatch, WindowFacts
from vidinpaint.numerics.resampling import repeated

LARGE_WINDOW = 10_000_000
"""Pixels of a window's crops from which on memory counts more than time: it is returned after each stage."""
PATIENCE, LEAST_PATIENCE = 2.0, 10.0
"""Times as long as a window took, and seconds more, that it waits for the one before it, whose worker may be lost."""
Inspect = Callable[[Window, Mapping[str, Any], Sequence[Canvas], WindowCheck | None], None]
"""Called with every window before it is written: all its values, its canvases, the result of its check."""
Store = Callable[[Window, WindowFacts], None]
"""Called with every window that has been written, and the facts about it."""
OfShot = Callable[[Mapping[str, Any]], None]
"""Called with the values of the shot phase, before and after each window that uses them."""


@dataclass
class WindowRun:
    """One clip and one graph; windows may be computed in any order after `make_plan`.

    values    runner inputs (reader, writer ...) and, after `make_plan`, the values of the plan phase
    store     called after each window
    debug     folder for debug images, or None
    inspect   called before each window is written, or None
    of_shot   called before and after each window is computed, or None
    finished  indices of windows that are not computed again
    foreign   those among them that were made in another way, so that no window is joined to them
    """

    graph: Graph
    values: Mapping[str, Any]
    progress: Progress
    store: Store
    debug: Path | None = None
    inspect: Inspect | None = None
    of_shot: OfShot | None = None
    finished: Collection[int] = ()
    foreign: Collection[int] = ()
    last_frames: LastFrames = field(default_factory=LastFrames)
    watch: StageWatch = field(default_factory=StageWatch)
    _shot: dict[str, Any] = field(default_factory=dict)

    @property
    def plan(self) -> Plan:
        plan: Plan = self.values[PLAN]
        return plan

    @property
    def windows(self) -> list[Window]:
        """The windows that are still to be computed, in order."""
        return [window for window in self.plan.windows if window.index not in self.finished]

    def make_plan(self, known: Mapping[str, Any]) -> None:
        """Run the plan phase, except for the values that are `known`."""
        self.values = self.graph.run("plan", {**self.values, **known}, self.watch.clip, keep=True, known=known)

    def process(self, window: Window) -> None:
        """Read, compute and write a window; only the result takes memory beside the encoder, which needs much."""
        computed = self.compute(self.read(window))
        self._release(window)
        self.write(computed)

    def read(self, window: Window) -> dict[str, Any]:
        """Run the read phase and return its values."""
        return self._phase("read", {**self.values, "window": window})

    def compute(self, values: Mapping[str, Any]) -> dict[str, Any]:
        """Run the compute and the merge phase, and return the values that the write phase reads."""
        window: Window = values["window"]
        began = monotonic()
        crops, check = self._compute_crops(values)
        facts = self.watch.of(window)
        facts.check = check
        if self.debug:
            for crop, computed in zip(window.crops, crops):
                write_debug_images(self.debug, window, crop, computed)
        canvases: list[Canvas] = [crop[FINISHED] for crop in crops]
        crops = [{name: crop[name] for name in self._merged} for crop in crops]  # frees what a retry would have needed
        for crop, canvas in zip(window.crops, canvases):
            masked = values[MASK][window.owned][:, *crop.slices]
            counts = np.bincount(repeated(canvas.source, window.block, crop.height, crop.width)[masked]).tolist()
            facts.counts.update({source: count for source, count in enumerate(counts) if count})
        done = self._merge(values, crops, self._neighbours(window, LEAST_PATIENCE + PATIENCE * (monotonic() - began)))
        if self.inspect:
            self.inspect(window, done, canvases, check)
        self.progress.stage("encode")  # until the next window is computed
        return {name: done[name] for name in {"window", *self.graph.reads("write")}}

    def _release(self, window: Window) -> None:
        """Free the frames that were read for a window, but those of the next one."""
        following = self.plan.windows[window.index + 1 : window.index + 2]
        self.values["reader"].forget_before(following[0].read_start if following else window.stop)

    def write(self, values: Mapping[str, Any]) -> None:
        """Run the write phase, and store the window."""
        window: Window = values["window"]
        self._phase("write", values)
        self.store(window, self.watch.facts.pop(window.index))
        self.progress.advance(len(window))

    def _compute_crops(self, values: Mapping[str, Any]) -> tuple[Crops, WindowCheck | None]:
        window: Window = values["window"]
        inputs = {**values, **(self._of_shot(window) if window.crops else {})}

        def compute_crops(graph: Graph, before: Crops | None) -> list[dict[str, Any]]:
            return [
                self._compute_crop(graph, {**inputs, "crop": crop}, before[index] if before else {})
                for index, crop in enumerate(window.crops)
            ]

        self._pass_shot(window)
        best = best_attempt(self.graph, window, compute_crops)
        self._pass_shot(window)
        return best

    def _merge(self, values: Mapping[str, Any], crops: Crops, neighbours: Neighbours) -> dict[str, Any]:
        merged = {name: tuple(crop[name] for crop in crops) for name in self._merged}
        return self._phase("merge", {**values, **merged, "neighbours": neighbours}, needed={WRITTEN})

    def _neighbours(self, window: Window, patience: float) -> Neighbours:
        """patience: seconds that another worker is given to leave the last frame of the window before."""
        before, after = self.plan.next_to(window, -1), self.plan.next_to(window, 1)

        def previous(before: Window) -> LastFrame:
            return self.last_frames.of(before, patience) or self._last_frame_of(before)

        is_joined = before and before.index not in self.foreign
        leave = partial(self.last_frames.leave, window) if after else None
        return Neighbours(leave, partial(previous, before) if before and is_joined else None)

    def _last_frame_of(self, window: Window) -> LastFrame:
        """Computes the window for nothing else; with a reader of its own, since the run's may be reading ahead."""
        left: list[LastFrame] = []
        with self.values["reader"].reopen() as reader:
            values = self._phase("read", {**self.values, "reader": reader, "window": window})
            self._merge(values, self._compute_crops(values)[0], Neighbours(left.append, None))
        self.watch.facts.pop(window.index, None)
        return left[0]

    def _pass_shot(self, window: Window) -> None:
        if self.of_shot and window.crops:
            self.of_shot(self._shot)

    def _of_shot(self, window: Window) -> dict[str, Any]:
        """The values of the shot phase, computed once per shot; those of the last shot are kept."""
        if self._shot.get("shot") != window.shot:
            computed = self.graph.run("shot", {**self.values, "shot": window.shot}, self.watch.window(window))
            self._shot = {name: computed[name] for name in ("shot", *self.graph.names("shot"))}
        return self._shot

    def _compute_crop(self, graph: Graph, values: Mapping[str, Any], before: Mapping[str, Any]) -> dict[str, Any]:
        """The values of one crop: all of them for debug images, otherwise those that are read later.

        before   values of the first attempt, or empty; stages before the first with other settings are not run again
        """
        start = graph.first_difference(self.graph, "compute") if before else ""
        if start and not graph.read_from(start) <= before.keys():
            start = ""
        later = {*self._merged, FINISHED, CHECKED, *needed_by_retry(self.graph)}
        computed = self._phase("compute", {**values, **before} if start else values, graph, start, later)
        return {
            name: computed[name]
            for name in graph.names("compute")
            if name in computed and (self.debug or name in later)
        }

    @property
    def _merged(self) -> list[str]:
        """The values of the compute phase that the merge phase reads."""
        merged = self.graph.reads("merge")
        return [name for name in self.graph.names("compute") if name in merged]

    def _phase(
        self,
        phase: Phase,
        values: Mapping[str, Any],
        graph: Graph | None = None,
        start: str = "",
        needed: Collection[str] = (),
    ) -> dict[str, Any]:
        window: Window = values["window"]
        watched, is_large = self.watch.window(window), window.crop_pixels > LARGE_WINDOW

        @contextmanager
        def watch(name: str) -> Iterator[None]:
            if phase == "compute":
                self.progress.stage(name)
            with watched(name):
                yield
            if is_large or phase == "write":
                return_unused_memory()

        return (graph or self.graph).run(phase, values, watch, self.debug is not None, start, needed)
