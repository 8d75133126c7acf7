"""The last frame of a window reaches the next one through the work folder, or is known to be missing."""

from pathlib import Path
from threading import Timer

import numpy as np

from vidinpaint.core.neighbours import LastFrame
from vidinpaint.core.window import Window
from vidinpaint.execution.runners.last_frames import StoredLastFrames
from vidinpaint.execution.storage.folder import open_folder

WINDOW = Window(0, 0, 0, 8, 0, 12)
FRAME = LastFrame(np.arange(5, dtype=np.int32), np.zeros(5, np.int32), np.full((5, 3), 0.25, np.float16))


def _stored(folder: Path, run: str = "a", shared: bool = True) -> StoredLastFrames:
    return StoredLastFrames(open_folder(str(folder)), lambda window: f"{run}{window.index}", shared)


def test_a_worker_waits_for_another(tmp_path: Path) -> None:
    other = Timer(0.2, _stored(tmp_path).leave, (WINDOW, FRAME))
    other.start()
    found = _stored(tmp_path).of(WINDOW, patience=600)
    other.join()
    assert found
    assert all(map(np.array_equal, found, FRAME))


def test_nobody_waits_for_ever_nor_for_nobody(tmp_path: Path) -> None:
    assert _stored(tmp_path).of(WINDOW, patience=0.1) is None
    assert _stored(tmp_path, shared=False).of(WINDOW, patience=1e9) is None


def test_a_damaged_file_and_that_of_another_run_are_not_used(tmp_path: Path) -> None:
    _stored(tmp_path).leave(WINDOW, FRAME)
    assert _stored(tmp_path, run="b").of(WINDOW, patience=0) is None
    (file,) = tmp_path.glob("last_frame.*")
    file.write_bytes(file.read_bytes()[:-40])
    assert _stored(tmp_path).of(WINDOW, patience=0) is None
