"""A stage that changes a value in place gets the value itself if nothing else needs it, and otherwise a copy."""

from contextlib import nullcontext
from dataclasses import dataclass
from typing import Any, ClassVar

import numpy as np
import pytest

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.errors import GraphError
from vidinpaint.core.graph import Graph, Phase
from vidinpaint.core.ownership import owned


@dataclass(frozen=True)
class Make:
    phase: ClassVar[Phase] = "compute"

    def __call__(self, crop: list[np.ndarray]) -> np.ndarray:
        crop.append(np.zeros(3))  # for the test to look at
        return crop[0]


@dataclass(frozen=True)
class Increase:
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "made"

    def __call__(self, made: np.ndarray) -> np.ndarray:
        made += 1
        return made


@dataclass(frozen=True)
class View:
    phase: ClassVar[Phase] = "compute"

    def __call__(self, made: np.ndarray) -> np.ndarray:
        return made[1:]


def is_copied(graph: Graph, **options: Any) -> bool:
    made: list[np.ndarray] = []
    increased = graph.run("compute", {"crop": made}, lambda _: nullcontext(), **options)["increased"]
    assert increased.tolist() == [1, 1, 1]
    return not made[0].any()


def test_the_last_reader_gets_the_value_itself() -> None:
    assert not is_copied(Graph(made=Make(), increased=Increase()))


def test_what_is_read_later_or_kept_or_seen_through_another_value_is_copied() -> None:
    assert is_copied(Graph(made=Make(), increased=Increase(), view=View()))
    assert is_copied(Graph(made=Make(), view=View(), increased=Increase()))
    assert is_copied(Graph(made=Make(), increased=Increase()), keep=True)
    assert is_copied(Graph(made=Make(), increased=Increase()), needed={"made"})


def test_what_the_caller_has_given_is_copied() -> None:
    given = {"made": np.zeros(3)}
    Graph(made=Make(), increased=Increase()).run("compute", given, lambda _: nullcontext(), start="increased")
    assert not given["made"].any()


def test_only_the_shared_and_the_read_only_arrays_of_a_canvas_are_copied() -> None:
    canvas = Canvas(
        np.zeros((1, 2, 2, 3), np.float32), np.zeros((1, 2, 2), np.uint8), doubted=np.zeros((1, 2, 2), bool)
    )
    canvas.source.flags.writeable = False
    own = owned(canvas, [("a name", canvas.doubted)])
    assert own.pixels is canvas.pixels
    assert own.source.flags.writeable
    assert own.doubted is not canvas.doubted


def test_a_stage_can_change_only_what_it_reads() -> None:
    class Wrong(View):
        changes = "maid"

    with pytest.raises(GraphError, match="maid"):
        Graph(made=Make(), view=Wrong())
