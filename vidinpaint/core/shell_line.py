"""`shell_line`: words as a person would type them into the shell of this system."""

import shlex
import subprocess
import sys
from collections.abc import Sequence


def shell_line(words: Sequence[str]) -> str:
    """The words in one line, quoted where they need it; the command prompt of Windows knows no single quotes."""
    return subprocess.list2cmdline(words) if sys.platform == "win32" else shlex.join(words)
