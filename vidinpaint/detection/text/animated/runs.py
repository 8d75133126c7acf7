"""Runs: masks of single frames that follow one another at one place."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from vidinpaint.detection.detection import Detection, packed

LONGEST = 500  # frames: masks are only packed when their run has ended

Run = list[Detection]


def in_runs(parts: Iterable[Detection]) -> Iterator[Run]:
    """Detections of one frame each, in the order of their frames, as runs; each as soon as it has ended."""
    runs: list[Run] = []
    for part in parts:
        yield from (run for run in runs if run[-1].stop < part.start)
        runs = [run for run in runs if run[-1].stop >= part.start]
        run = next((run for run in runs if _continues(run, part)), None)
        if run is None:
            runs.append([part])
        else:
            run.append(part)
    yield from runs


def _continues(run: Run, part: Detection) -> bool:
    return len(run) < LONGEST and run[-1].stop == part.start and run[-1].box.overlaps(part.box)


def joined(run: Run) -> Detection:
    """One detection with a place and a shape for each frame."""
    path, shapes = tuple((part.box.x, part.box.y) for part in run), tuple(packed(part.mask) for part in run)
    return replace(run[0], stop=run[-1].stop, path=path, shapes=shapes)
