"""`SharedOption`: an option of a library that holds for the whole process, and that several threads change at once."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Lock


class SharedOption:
    """read and write it; value: what it is while any thread is inside `changed`."""

    def __init__(self, read: Callable[[], int], write: Callable[[int], object], value: int) -> None:
        self._read, self._write, self._value = read, write, value
        self._lock, self._inside, self._before = Lock(), 0, value

    @contextmanager
    def changed(self) -> Iterator[None]:
        """What it was before is restored when the last one leaves."""
        with self._lock:
            if not self._inside:
                self._before = self._read()
                self._write(self._value)
            self._inside += 1
        try:
            yield
        finally:
            with self._lock:
                self._inside -= 1
                if not self._inside:
                    self._write(self._before)
