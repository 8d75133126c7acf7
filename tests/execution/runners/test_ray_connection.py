"""What `connect` does around the start of a local Ray, which is not started here: see `ray_cases.py` for that."""

import os
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import Mock, patch

import pytest

from vidinpaint.core.errors import WorkerError
from vidinpaint.execution.runners.ray_connection import connect


@pytest.fixture
def start() -> Iterator[Mock]:
    with patch.dict(os.environ), patch("ray.init") as init:
        os.environ.pop("RAY_AUTH_TOKEN", None)
        os.environ.pop("RAY_AUTH_TOKEN_PATH", None)
        yield init


@pytest.mark.parametrize("has_home", [True, False])
def test_only_a_user_without_a_home_gets_a_token_in_the_environment(
    start: Mock, tmp_path: Path, has_home: bool
) -> None:
    os.environ["HOME"] = os.environ["USERPROFILE"] = str(tmp_path if has_home else tmp_path / "missing")
    connect("local", {})
    assert ("RAY_AUTH_TOKEN" in os.environ) != has_home


def test_a_local_ray_that_does_not_start_is_not_answered_with_the_advice_to_use_one(start: Mock) -> None:
    start.side_effect = OSError("Read-only file system: '/tmp/ray'")
    with pytest.raises(WorkerError, match=r"Read-only.*RAY_TMPDIR") as raised:
        connect("local", {})
    assert "--address local" not in str(raised.value)
