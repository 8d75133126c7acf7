"""`Outages`: waits for object stores that cannot be reached for a while."""

from collections.abc import Sequence
from time import monotonic, sleep

from vidinpaint.core.errors import StorageError
from vidinpaint.execution.storage.places import exists

LONGEST, INTERVAL = 300.0, 5.0  # seconds of waiting, and between two tries


class Outages:
    """Those that one worker meets. It waits for each once, or a store that is gone would hold up every clip."""

    def __init__(self) -> None:
        self._since: float | None = None

    def is_over(self, urls: Sequence[str]) -> bool:
        """Whether the stores of these URLs answer, at the latest `LONGEST` seconds after they first did not."""
        while not all(map(_answers, urls)):
            self._since = self._since or monotonic()
            if monotonic() - self._since > LONGEST:
                return False
            sleep(INTERVAL)
        self._since = None
        return True

    def forget(self) -> None:
        """To be called when something has succeeded."""
        self._since = None


def _answers(url: str) -> bool:
    try:
        exists(url)
    except StorageError:
        return False
    return True
