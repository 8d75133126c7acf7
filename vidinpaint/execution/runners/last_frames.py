"""Where a window leaves its last frame for the next one (`vidinpaint.core.neighbours`): in memory, or in a folder."""

from collections.abc import Callable
from time import monotonic, sleep

from vidinpaint.core.neighbours import LastFrame
from vidinpaint.core.window import Window
from vidinpaint.execution.storage.folder import Folder
from vidinpaint.execution.storage.stored_arrays import load_arrays, store_arrays

POLL_INTERVAL = 0.05  # seconds


class LastFrames:
    """In memory, for windows that one process computes in order."""

    def __init__(self) -> None:
        self._left: dict[int, LastFrame] = {}

    def leave(self, window: Window, frame: LastFrame) -> None:
        """Keep it; and that of the window before, which this one has not asked for yet."""
        self._left = {index: one for index, one in self._left.items() if index == window.index - 1}
        self._left[window.index] = frame

    def of(self, window: Window, patience: float) -> LastFrame | None:
        """What the window has left; None if it has not, even after so many seconds where others compute windows."""
        return self._left.get(window.index)


class StoredLastFrames(LastFrames):
    """In a job's work folder, for other workers and for a run that continues an interrupted one.

    fingerprint  of a window's pixels
    shared       whether other workers compute windows at the same time. Default: False
    """

    def __init__(self, folder: Folder, fingerprint: Callable[[Window], str], shared: bool = False) -> None:
        self._folder, self._fingerprint, self._shared = folder, fingerprint, shared

    def leave(self, window: Window, frame: LastFrame) -> None:
        """Store it."""
        store_arrays(self._folder, self._name(window), frame)

    def of(self, window: Window, patience: float) -> LastFrame | None:
        """See `LastFrames`."""
        name, deadline = self._name(window), monotonic() + patience
        while self._shared and self._folder.size(name) is None and monotonic() < deadline:
            sleep(POLL_INTERVAL)
        arrays = load_arrays(self._folder, name)
        return LastFrame(*arrays) if arrays else None

    def _name(self, window: Window) -> str:
        return f"last_frame.{self._fingerprint(window)[:24]}.npz"
