"""`PendingWindows`: the windows of one clip that no worker has been given, and which of them a worker gets next.

Windows that are joined form a run, mostly a whole shot. Workers in the same run each decode and align its reference
frames, and wait for each other's last frames. So a worker keeps a run to itself as long as others can begin new ones.
"""

from collections import deque
from collections.abc import Collection, Sequence


class PendingWindows:
    """windows: their indices in the plan, in order; beginnings: those that are not joined to the window before."""

    def __init__(self, windows: Sequence[int] = (), beginnings: Collection[int] = ()) -> None:
        self._count, self._again = len(windows), deque[int]()
        self._new: deque[deque[int]] = deque()
        self._begun: dict[int, deque[int]] = {}  # by the window that was taken from them last
        for window in windows:
            if not self._new or window in beginnings or window != self._new[-1][-1] + 1:
                self._new.append(deque())
            self._new[-1].append(window)

    def __len__(self) -> int:
        return self._count

    def take(self, last: int = -1) -> int:
        """The next window for a worker whose last one of this clip was `last`. Default: it has had none."""
        self._count -= 1
        if self._again:
            return self._again.pop()
        run = self._begun.pop(last, None) or self._other_run()
        window = run.popleft()
        if run:
            self._begun[window] = run
        return window

    def put_back(self, window: int) -> None:
        """It is taken before all others: the window after it may be waiting for it."""
        self._count += 1
        self._again.append(window)

    def _other_run(self) -> deque[int]:
        """The first that nobody has begun, or else the one of which most is left."""
        if self._new:
            return self._new.popleft()
        return self._begun.pop(max(self._begun, key=lambda last: len(self._begun[last])))
