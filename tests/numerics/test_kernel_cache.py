"""A compiled kernel is kept until something that it is made of changes, in whichever file."""

import ast
import os
import subprocess
import sys
from pathlib import Path

import pytest

import vidinpaint

CALLED = """
from vidinpaint.numerics.kernels import inner

@inner
def scaled(x):
    return {} * x
"""
CALLER = """
from called import scaled
from constants import OFFSET
from vidinpaint.numerics.kernels import inner, kernel

@kernel
def outer(x):
    return between(x)

@inner
def between(x):
    return scaled(x) + OFFSET

print(outer(10), "loaded" if outer.stats.cache_hits else "compiled")
"""
SHARED = """
import sys
from vidinpaint.numerics.kernels import inner, kernel, vector_kernel

@inner
def left_over(x):
    return x * x - 0.01

@kernel
def exact(x):
    return left_over(x)

@vector_kernel
def reordered(x):
    return left_over(x)

print(sorted((name, globals()[name](0.1)) for name in sys.argv[1:]))
"""


@pytest.mark.slow
def test_results_do_not_depend_on_which_kernel_was_compiled_first(tmp_path: Path) -> None:
    def run(*order: str) -> bytes:
        variables = os.environ | {"NUMBA_CACHE_DIR": str(tmp_path / order[0])}
        return subprocess.check_output([sys.executable, tmp_path / "shared.py", *order], env=variables)

    (tmp_path / "shared.py").write_text(SHARED)
    assert run("exact", "reordered") == run("reordered", "exact")


@pytest.mark.slow
def test_a_kernel_is_compiled_again_after_a_change_in_another_file_and_only_then(tmp_path: Path) -> None:
    def run(factor: int, offset: int) -> str:
        (tmp_path / "called.py").write_text(CALLED.format(factor))
        (tmp_path / "constants.py").write_text(f"OFFSET = {offset}")
        return subprocess.check_output([sys.executable, "-B", tmp_path / "caller.py"], text=True).strip()

    (tmp_path / "caller.py").write_text(CALLER)
    assert [run(2, 1), run(2, 1), run(3, 1), run(3, 5)] == ["21 compiled", "21 loaded", "31 compiled", "35 compiled"]


def test_no_vector_kernel_takes_a_power() -> None:
    """See `squared`: pixels would depend on the order in which kernels were compiled."""
    sources = (path.read_text("utf-8") for path in Path(vidinpaint.__file__).parent.rglob("*.py"))
    definitions = (node for source in sources if "@vector_" in source for node in ast.parse(source).body)
    kernels = [node for node in definitions if ast.unparse(node).startswith("@vector_")]
    assert kernels
    assert not [ast.unparse(node) for node in kernels if any(isinstance(part, ast.Pow) for part in ast.walk(node))]
