"""A compiled kernel is kept until something that it is made of changes, and no state of the cache stops a run."""

import ast
import os
import subprocess
import sys
from pathlib import Path

import pytest

import vidinpaint

ROOT = Path(vidinpaint.__file__).parent.parent
FULL_DISK = "import resource; resource.setrlimit(resource.RLIMIT_FSIZE, (3000, 3000))"
READ_ONLY = """
import os, tempfile
def refuse(*arguments, **options): raise PermissionError
os.access, tempfile.TemporaryFile = lambda *arguments: False, refuse  # root would ignore the rights of a folder
"""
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


def _run(folder: Path, factor: int = 2, offset: int = 1, first: str = "", **variables: str) -> str:
    """What CALLER prints in a process of its own, which runs the code `first` before."""
    (folder / "caller.py").write_text(CALLER)
    (folder / "called.py").write_text(CALLED.format(factor))
    (folder / "constants.py").write_text(f"OFFSET = {offset}")
    command = [sys.executable, "-B", "-c", f"{first}\nimport caller"]
    variables = os.environ | {"NUMBA_CACHE_DIR": "", "PYTHONPATH": str(ROOT)} | variables
    return subprocess.check_output(command, cwd=folder, env=variables, text=True).strip()


@pytest.mark.slow
def test_a_kernel_is_compiled_again_after_a_change_in_another_file_and_only_then(tmp_path: Path) -> None:
    printed = [_run(tmp_path, *constants) for constants in ((2, 1), (2, 1), (3, 1), (3, 5))]
    assert printed == ["21 compiled", "21 loaded", "31 compiled", "35 compiled"]


def test_damaged_files_are_replaced(tmp_path: Path) -> None:
    """As after a loss of power."""
    _run(tmp_path)
    for path in (tmp_path / "__pycache__").iterdir():
        path.write_bytes(path.read_bytes()[:20])
    assert [_run(tmp_path), _run(tmp_path)] == ["21 compiled", "21 loaded"]


@pytest.mark.skipif(sys.platform == "win32", reason="the size of files cannot be limited")
@pytest.mark.slow
def test_a_disk_that_is_full_after_an_upgrade_neither_stops_a_run_nor_brings_the_old_kernel_back(
    tmp_path: Path,
) -> None:
    _run(tmp_path)
    files = set((tmp_path / "__pycache__").iterdir())
    assert _run(tmp_path, offset=5, first=FULL_DISK) == "25 compiled"
    assert set((tmp_path / "__pycache__").iterdir()) == files
    assert _run(tmp_path, offset=5) == "25 compiled"


@pytest.mark.slow
def test_a_user_who_may_write_nowhere_compiles_or_takes_what_was_compiled_at_installation(tmp_path: Path) -> None:
    """As in a container that does not run as root."""
    assert _run(tmp_path, first=READ_ONLY) == "21 compiled"
    assert [_run(tmp_path), _run(tmp_path, first=READ_ONLY)] == ["21 compiled", "21 loaded"]


@pytest.mark.slow
def test_an_empty_cache_of_ones_own_stays_apart_from_that_of_a_package_that_one_may_change(tmp_path: Path) -> None:
    """`benchmarks/first_run.py` relies on that."""
    _run(tmp_path)
    printed = [_run(tmp_path, NUMBA_CACHE_DIR=str(tmp_path / "own")) for _ in range(2)]
    assert printed == ["21 compiled", "21 loaded"]


def test_no_vector_kernel_takes_a_power() -> None:
    """See `squared`: pixels would depend on the order in which kernels were compiled."""
    sources = (path.read_text("utf-8") for path in Path(vidinpaint.__file__).parent.rglob("*.py"))
    definitions = (node for source in sources if "@vector_" in source for node in ast.parse(source).body)
    kernels = [node for node in definitions if ast.unparse(node).startswith("@vector_")]
    assert kernels
    assert not [ast.unparse(node) for node in kernels if any(isinstance(part, ast.Pow) for part in ast.walk(node))]
