"""The work of a typical run, in units that are the same on every machine: it must not grow unnoticed.

Where a change needs more work for a better result, or less for the same one, write the new figures into `WORK`; the
message of the failed test names them.
"""

import sys
from collections import defaultdict
from collections.abc import Callable, Mapping
from typing import Any

import numpy as np
import pytest

import vidinpaint
from tests.scenes import box_masks, pan
from vidinpaint.flow.dis import Dis
from vidinpaint.flow.inverse_search import searched
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.numerics.laplace import interpolate_in_place
from vidinpaint.propagation.trace import find_candidates
from vidinpaint.video.pixels.colour import rgb_from_planes

FRAMES, HEIGHT, WIDTH, BOX = 20, 96, 160, (60, 30, 30, 40)
TOLERANCE, FEW = 1.1, 500  # other processors round differently, and a few decisions depend on it
WORK: dict[str, dict[str, int]] = {
    "moving camera": {"converted to RGB": 858848, "flow": 548880, "traced": 24000},
    "static camera": {
        "converted to RGB": 858848, "flow": 45800, "interpolated": 1200, "synthesised": 1200, "traced": 46800,
    },
    "moving camera, shadows": {"converted to RGB": 858848, "flow": 906960, "interpolated": 26400, "traced": 24000},
}  # fmt: skip
"""Pixels, by what is done with them."""


def count_calls(monkeypatch: pytest.MonkeyPatch, work: dict[str, list[int]]) -> None:
    """Have some functions note in `work` how many pixels they are given, wherever the program has imported them."""

    def count(name: str, function: Any, pixels: Callable[..., int]) -> Callable[..., Any]:
        def counting(*arguments: Any, **options: Any) -> Any:
            work[name].append(int(pixels(*arguments)))  # in any thread
            return function(*arguments, **options)

        return counting

    monkeypatch.setattr(Dis, "between", count("flow", Dis.between, lambda method, first, second: first.size))
    for name, function, pixels in (
        ("flow", searched, lambda first, second, guess, stride, where: np.count_nonzero(where)),
        ("converted to RGB", rgb_from_planes, lambda clip, box, *_: len(clip) * box.area),
        ("traced", find_candidates, lambda pixels, unknown, mask_pixels, *_: len(mask_pixels)),
        ("interpolated", interpolate_in_place, lambda fields, unknown, *_: np.count_nonzero(unknown)),
        ("synthesised", inpaint_array, lambda inpainter, image, mask: np.count_nonzero(mask)),
    ):
        counting = count(name, function, pixels)
        for module in [module for name, module in sys.modules.items() if name.startswith("vidinpaint.")]:
            for variable, value in list(vars(module).items()):
                if value is function:
                    monkeypatch.setattr(module, variable, counting)


@pytest.fixture(scope="module", autouse=True)
def everything_imported() -> None:
    """Only functions that are imported already can be replaced."""
    still = np.repeat(pan(1, HEIGHT, WIDTH, 0.0), 4, axis=0)
    vidinpaint.inpaint((still * 255).astype(np.uint8), box_masks(4, HEIGHT, WIDTH, BOX), runner="serial")


@pytest.mark.parametrize(
    ("camera", "speed", "shadows"),
    [("moving camera", 3.0, False), ("static camera", 0.0, False), ("moving camera, shadows", 3.0, True)],
)
def test_a_run_needs_no_more_work_than_before(
    monkeypatch: pytest.MonkeyPatch, camera: str, speed: float, shadows: bool
) -> None:
    frames = (pan(FRAMES, HEIGHT, WIDTH, speed) * 255).astype(np.uint8)
    masks = box_masks(FRAMES, HEIGHT, WIDTH, BOX)
    work: dict[str, list[int]] = defaultdict(list)
    count_calls(monkeypatch, work)
    vidinpaint.inpaint(frames, masks, runner="serial", shadows=shadows)
    found, expected = {name: sum(calls) for name, calls in sorted(work.items())}, WORK[camera]
    more, less = _above(found, expected), _above(expected, found)
    assert not more, f"more work: {', '.join(more)}. If it is worth it, set WORK[{camera!r}] = {found}"
    assert not less, f"less work: {', '.join(less)}. Well done: set WORK[{camera!r}] = {found}"


def test_under_a_mask_that_moves_only_what_no_frame_shows_is_synthesised(monkeypatch: pytest.MonkeyPatch) -> None:
    frames = (pan(FRAMES, HEIGHT, WIDTH, 0.0) * 255).astype(np.uint8)
    masks = np.concatenate([box_masks(1, HEIGHT, WIDTH, (40 + t, 30, 30, 40)) for t in range(FRAMES)])
    work: dict[str, list[int]] = defaultdict(list)
    count_calls(monkeypatch, work)
    vidinpaint.inpaint(frames, masks, runner="serial", settings=["reference_frames.count=1"])
    assert max(work["synthesised"]) <= TOLERANCE * np.count_nonzero(masks.all(0))


def _above(one: Mapping[str, int], other: Mapping[str, int]) -> list[str]:
    """The names of the figures that are clearly higher in one of two tables."""
    return sorted(name for name in one if one[name] > TOLERANCE * other.get(name, 0) + FEW)
