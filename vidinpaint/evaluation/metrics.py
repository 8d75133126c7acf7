"""How close an output is to the truth, and how steady it is over time, in one pass.

Frames are uint8 RGB (H, W, 3), masks bool (H, W) with True = was inpainted. Only a few frames of each clip are in
memory at a time. A value is None where there was nothing to measure (no mask, a single frame).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import fields
from itertools import chain, pairwise
from typing import Any

import numpy as np

from vidinpaint.core.errors import ClipError
from vidinpaint.evaluation.evaluation import Evaluation
from vidinpaint.evaluation.interface import FrameMetric, Frames
from vidinpaint.evaluation.mean import Mean
from vidinpaint.evaluation.pixel_metrics import decibels, pixel_means
from vidinpaint.evaluation.ssim import WINDOW
from vidinpaint.evaluation.temporal import temporal_means
from vidinpaint.numerics.threads import few_at_once


def evaluate(
    output: Iterable[np.ndarray],
    truth: Iterable[np.ndarray],
    masks: Iterable[np.ndarray],
    perceptual: Sequence[FrameMetric] = (),
) -> Evaluation:
    """Compare an output with the truth, frame by frame.

    output and truth yield uint8 RGB (H, W, 3), masks bool (H, W), True = was inpainted. There may be more masks than
    frames, so that `itertools.repeat(mask)` gives all frames the same mask. perceptual: further metrics.

    Raises ClipError if sizes differ, output and truth differ in length, or there are fewer masks than frames.
    """
    means: dict[str, Mean] = defaultdict(Mean)
    notes: dict[str, None] = {}
    count = 0
    for now, own_means, own_notes in few_at_once(_measured, pairwise(chain([None], _aligned(output, truth, masks)))):
        for name, mean in own_means.items():
            means[name].include(mean)
        notes |= dict.fromkeys(own_notes)
        for metric in perceptual:
            metric.add(*now)
        count += 1
    if not count:
        raise ClipError("at least one frame to compare", "none", "Give an output and a truth that have frames.")
    values: dict[str, Any] = {field.name: means[field.name].value for field in fields(Evaluation)}
    values |= {name: decibels(values[name]) for name in ("psnr", "psnr_masked")}
    values |= {name: value for metric in perceptual for name, value in metric.values().items()}
    values |= {"frames": count, "notes": (*notes, *(note for metric in perceptual for note in metric.notes))}
    return Evaluation(**values)


def _measured(pair: tuple[Frames | None, Frames | None]) -> tuple[Frames, dict[str, Mean], list[str]]:
    """The second of two frames, the means that need no network, and notes; the first frame has none before it."""
    before, now = pair
    assert now
    notes: list[str] = []
    return now, pixel_means(*now, notes) | (temporal_means(before, now) if before else {}), notes


def _aligned(
    output: Iterable[np.ndarray], truth: Iterable[np.ndarray], masks: Iterable[np.ndarray]
) -> Iterator[Frames]:
    """Output, truth and mask of each frame; raises ClipError where sizes or lengths differ."""
    outputs, truths, all_masks = iter(output), iter(truth), iter(masks)
    count = 0
    while True:
        output_frame, truth_frame = next(outputs, None), next(truths, None)
        if output_frame is None or truth_frame is None:
            _require_same_length(count + _remaining(output_frame, outputs), count + _remaining(truth_frame, truths))
            return
        mask = next(all_masks, None)
        if mask is None:
            raise ClipError("a mask for every frame", f"masks for only {count} frames", "Give masks for all frames.")
        _require_same_size(output_frame, truth_frame, mask)
        yield Frames(output_frame, truth_frame, mask)
        count += 1


def _remaining(frame: np.ndarray | None, frames: Iterator[np.ndarray]) -> int:
    return 0 if frame is None else 1 + sum(1 for _ in frames)


def _require_same_length(length: int, expected: int) -> None:
    if length != expected:
        raise ClipError(
            f"an output as long as the truth, {expected} frames",
            f"{length} frames",
            "Compare an output with the truth of the same clip and time range.",
        )


def _require_same_size(output: np.ndarray, truth: np.ndarray, mask: np.ndarray) -> None:
    if output.shape != truth.shape:
        raise ClipError(
            f"an output of the truth's size, {_size(truth)}", _size(output), "Compare clips of the same frame size."
        )
    if mask.shape != truth.shape[:2]:
        raise ClipError(
            f"a mask of the truth's size, {_size(truth)}", _size(mask), "Give the mask with which the output was made."
        )
    if min(truth.shape[:2]) < WINDOW:
        raise ClipError(f"frames of at least {WINDOW} x {WINDOW} pixels", _size(truth), "Compare larger clips.")


def _size(frame: np.ndarray) -> str:
    return f"{frame.shape[1]} x {frame.shape[0]}"
