"""`with_halves`: a plan in which some windows are two, each of which needs about half of the memory."""

from collections.abc import Collection
from dataclasses import replace

from vidinpaint.core.window import Plan, Window
from vidinpaint.planning.spans import split_into
from vidinpaint.planning.windows import MIN_CONTEXT, MIN_LENGTH

CONTEXT_SHARE = 1 / 8  # of the frames that a half owns, on each side: as in windows of the default length


def can_be_halved(window: Window) -> bool:
    """Whether it is longer than the shortest that a plan has for want of memory."""
    return len(window) > MIN_LENGTH


def with_halves(plan: Plan, indices: Collection[int]) -> Plan:
    """The plan with two windows for each of those that are given by their indices; the others only get new numbers."""
    windows = [part for one in plan.windows for part in (_halves(one) if one.index in indices else [one])]
    return replace(plan, windows=tuple(replace(window, index=index) for index, window in enumerate(windows)))


def _halves(window: Window) -> list[Window]:
    """They keep its crops, and read no frame that it did not read."""
    context = max(MIN_CONTEXT, round(CONTEXT_SHARE * len(window) / 2)) if window.crops else 0
    return [
        replace(
            window, start=start, stop=stop,
            read_start=max(window.read_start, start - context), read_stop=min(window.read_stop, stop + context),
        )
        for start, stop in split_into(window.start, window.stop, 2)
    ]  # fmt: skip
