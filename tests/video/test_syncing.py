"""`sync` keeps to the rules of Windows, which are imitated here so that a machine of any kind guards them."""

import os
from pathlib import Path
from types import SimpleNamespace

import pytest

from vidinpaint.video import syncing


def test_windows_flushes_what_is_open_for_writing_and_no_folder(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    flushed = []
    monkeypatch.setattr(syncing, "sys", SimpleNamespace(platform="win32"))
    monkeypatch.setattr(os, "fsync", lambda handle: flushed.append(os.write(handle, b"")))  # fails if read-only
    (path := tmp_path / "window").write_bytes(b"pixels")
    syncing.sync(path)
    syncing.sync(tmp_path)
    assert len(flushed) == 1
    assert path.read_bytes() == b"pixels"
