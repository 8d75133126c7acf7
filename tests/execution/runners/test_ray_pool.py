"""Ray, in a network of its own: see ray_cases.py."""

from pathlib import Path

import pytest

from tests.alone import run_alone


@pytest.mark.parametrize("marked", ["not slow", pytest.param("slow", marks=pytest.mark.slow)])
def test_ray(tmp_path: Path, marked: str) -> None:
    run_alone("tests/execution/runners/ray_cases.py", tmp_path, "ray", marked=marked)
