"""Nothing else runs most scripts of benchmarks/, so a name that has changed in the program would go unnoticed."""

import subprocess
import sys
from pathlib import Path

import pytest

FOLDER = Path(__file__).parents[2] / "benchmarks"


def test_all_can_be_imported() -> None:
    pytest.importorskip("torch")
    names = ", ".join(sorted(path.stem for path in FOLDER.glob("*.py")))
    command = [sys.executable, "-c", f"import {names}"]
    done = subprocess.run(command, cwd=FOLDER, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
