"""`Claim`: tells other workers that a file is being computed, for as long as whoever computes it lives.

No clocks are compared: the owner keeps changing a small file, and the others watch it change. It is no lock: two
workers may claim a file at the same moment.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from threading import Event, Thread
from time import monotonic, sleep
from uuid import uuid4

from vidinpaint.core.errors import StorageError
from vidinpaint.execution.storage.folder import Folder

HEARTBEAT, SILENCE = 2.0, 5.0  # seconds between the owner's changes, and without one after which it counts as lost
POLL_INTERVAL = 0.05  # seconds


class Claim:
    """That of the file `name` in a folder. All methods may raise StorageError."""

    def __init__(self, folder: Folder, name: str) -> None:
        self._folder, self._name, self._mark = folder, name, f"{name}.begun"

    def is_free(self) -> bool:
        """Whether nobody has ever held it."""
        return self._folder.size(self._mark) is None

    @contextmanager
    def held(self) -> Iterator[None]:
        """The context in which the file is computed and stored."""
        self._renew()
        done = Event()
        heart = Thread(target=self._beat, args=(done,), daemon=True)
        heart.start()
        try:
            yield
        finally:
            done.set()
            heart.join()

    def wait(self) -> None:
        """Return when the file exists, or its owner is lost."""
        last, changed = None, monotonic()
        while self._folder.size(self._name) is None and monotonic() - changed < SILENCE:
            sleep(POLL_INTERVAL)
            if (mark := self._folder.text(self._mark)) != last:
                last, changed = mark, monotonic()

    def _beat(self, done: Event) -> None:
        while not done.wait(HEARTBEAT):
            with suppress(StorageError):  # at worst, another worker computes the file as well
                self._renew()

    def _renew(self) -> None:
        self._folder.put_text(f"{uuid4()}\n", self._mark)
