"""`Outages`: waits for object stores that cannot be reached for a while."""

import logging
from collections.abc import Sequence
from time import monotonic, sleep

from vidinpaint.core.errors import StorageError
from vidinpaint.execution.storage.places import exists

LONGEST, INTERVAL = 300.0, 5.0  # seconds of waiting, and between two tries
LASTING = PermissionError, ImportError, ValueError  # no right, no package, no such protocol: waiting does not help
log = logging.getLogger(__name__)


class Outages:
    """Those that one worker meets. It waits for each once, or a store that is gone would hold up every clip."""

    def __init__(self) -> None:
        self._since: float | None = None

    def is_over(self, urls: Sequence[str]) -> bool:
        """Whether the stores of these URLs answer, at the latest `LONGEST` seconds after they first did not."""
        while not all(map(_answers, urls)):
            if self._since is None:
                self._since = monotonic()
                log.warning("the store of %s does not answer; waiting for up to %.0f s", urls[0], LONGEST)
            if monotonic() - self._since > LONGEST:
                return False
            sleep(INTERVAL)
        self._since = None
        return True

    def forget(self) -> None:
        """To be called when something has succeeded."""
        self._since = None


def _answers(url: str) -> bool:
    """A refusal is an answer, too. Each protocol has its own error for missing credentials."""
    try:
        exists(url)
    except StorageError as error:
        return isinstance(error.__cause__, LASTING) or "Credentials" in type(error.__cause__).__name__
    return True
