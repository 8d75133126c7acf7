"""Nothing else runs most scripts of benchmarks/, so a name that has changed in the program would go unnoticed."""

from importlib import import_module
from pathlib import Path

import pytest

FOLDER = Path(__file__).parents[2] / "benchmarks"


def test_all_can_be_imported() -> None:
    pytest.importorskip("torch")
    for path in sorted(FOLDER.glob("*.py")):
        assert import_module(path.stem).__file__ == str(path)
