"""Reference frames are aligned once: what the first run found is used again, with the same result."""

from pathlib import Path

import numpy as np
import pytest

from tests.scenes import pan
from vidinpaint.execution.jobs.kept_alignments import KeptAlignments, use_alignments
from vidinpaint.execution.storage.folder import LocalFolder
from vidinpaint.reference_frames import reference_set
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.reference_set import ReferenceSet


def references() -> ReferenceSet:
    pictures = pan(3, 200, 280, 12.0)
    pictures[2] = pictures[1]  # the camera rests
    mask = np.zeros((200, 280), bool)
    mask[80:120, 100:110] = True
    frames = [ShotFrame.of(20 * k, picture, mask) for k, picture in enumerate(pictures)]
    return ReferenceSet(lambda _: frames, lambda image, mask: np.where(mask[..., None], np.float32(0), image))


def test_alignments_are_used_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    first, second, folder = references(), references(), LocalFolder(str(tmp_path / "work"))
    kept = KeptAlignments(folder, "f" * 64)
    kept.keep({"shot": 2, "references": first})
    assert kept.names == ()  # no window has needed them yet
    expected = first.frames
    kept.keep({"shot": 2, "references": first, "other": 1})
    assert len(kept.names) == 1
    monkeypatch.setattr(reference_set, "align", lambda target, source: pytest.fail("aligned again"))
    use_alignments(folder, kept.names, {"shot": 2, "references": second})
    for one, other in zip(expected, second.frames):
        assert (one.provenance == other.provenance).all()
        assert (one.frame.pixels == other.frame.pixels).all()
    elsewhere = references()
    use_alignments(folder, kept.names, {"shot": 1, "references": elsewhere})
    with pytest.raises(pytest.fail.Exception):
        elsewhere.frames  # noqa: B018
