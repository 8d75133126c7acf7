"""After `warm_up`, the default pipeline compiles nothing more, in this process or another."""

import json
import subprocess
import sys
from pathlib import Path

SAMPLES = Path(__file__).parents[2] / "sample_videos"
NO_COMPILER = """
import sys
assert "numba.np.linalg" not in sys.modules, "Numba has started its compiler: see numerics/kernel_cache.py"
"""
KERNELS = """
import gc, json
from numba.core.registry import CPUDispatcher
kernels = [each for each in gc.get_objects() if isinstance(each, CPUDispatcher)]
print(json.dumps([f"{each.py_func.__qualname__}{types}" for each in kernels for types in each.signatures]))
"""


def _kernels(code: str) -> set[str]:
    """The functions that a process compiles, or loads from Numba's cache, to run this code; each with its types."""
    done = subprocess.run([sys.executable, "-c", code + KERNELS], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return set(json.loads(done.stdout.splitlines()[-1]))


def test_nothing_is_left_to_compile_after_warming_up(tmp_path: Path) -> None:
    warmed = _kernels("from vidinpaint.execution.warm_up import warm_up; warm_up()")
    assert len(warmed) > 30
    given = [
        (str(SAMPLES / "flight.mp4"), str(SAMPLES / "flight_mask.png"), str(tmp_path / "flight.mp4")),
        (str(SAMPLES / "garden.mp4"), str(SAMPLES / "garden_mask"), str(tmp_path / "garden.mp4")),
        (str(SAMPLES / "lake.mp4"), str(SAMPLES / "lake_mask.mp4"), str(tmp_path / "lake.mp4")),
    ]
    used = _kernels(f"from vidinpaint import inpaint\nfor each in {given!r}: inpaint(*each, end=0.3){NO_COMPILER}")
    assert len(used) > 20
    assert not used - warmed
