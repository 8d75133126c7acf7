"""A pipeline needs a GPU if, and only if, a method that it uses is set to run on one."""

import pytest

from vidinpaint.execution.options import resolved_settings


@pytest.mark.parametrize(
    ("settings", "needs"),
    [
        ([], set()),
        (["flow.method=raft"], set()),
        (["flow.method=raft", "flow.raft.device=cuda"], {"gpu"}),
        (["flow.raft.device=cuda"], set()),
        (["inpaint.method=structure", "method.structure.device=cpu"], set()),
        (["inpaint.method=structure", "method.structure.device=cuda:0"], {"gpu"}),
        (["reference_frames.method=structure", "method.structure.device=cuda"], {"gpu"}),
        (["method.structure.device=cuda"], set()),
    ],
)
def test_also_where_the_driver_has_none(settings: list[str], needs: set[str]) -> None:
    _, graph = resolved_settings("object_removal", "balanced", settings, {}, "out.mp4")
    assert graph.needs == needs
