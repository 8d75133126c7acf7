"""Runs: masks of single frames that follow one another at one place."""

from collections.abc import Iterable
from dataclasses import replace

from vidinpaint.detection.detection import Detection, packed

Run = list[Detection]


def in_runs(parts: Iterable[Detection]) -> list[Run]:
    """Detections of one frame each, in the order of their frames, as runs."""
    runs: list[Run] = []
    open_runs: list[Run] = []
    for part in parts:
        open_runs = [run for run in open_runs if run[-1].stop >= part.start]
        run = next((run for run in open_runs if run[-1].stop == part.start and run[-1].box.overlaps(part.box)), None)
        if run is None:
            runs.append(run := [])
            open_runs.append(run)
        run.append(part)
    return runs


def joined(run: Run) -> Detection:
    """One detection with a place and a shape for each frame."""
    path, shapes = tuple((part.box.x, part.box.y) for part in run), tuple(packed(part.mask) for part in run)
    return replace(run[0], stop=run[-1].stop, path=path, shapes=shapes)
