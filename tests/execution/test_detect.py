"""`vidinpaint.detect`: the masks go back into `inpaint`; a list and a contact sheet lie beside them."""

import json
from dataclasses import dataclass
from pathlib import Path

import cv2
import numpy as np
import pytest

import vidinpaint
from tests.detection.text.subtitles import background, blend, text_layer
from tests.marks.scene import blended, mark, moving
from tests.stages.test_detect import White
from vidinpaint.core.errors import MaskError, OutputError, SettingError
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection, trimmed
from vidinpaint.detection.footage import Footage
from vidinpaint.execution import detect as module
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.masks.sources.text import Text
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.numerics.morphology import dilate
from vidinpaint.reporting.contact_sheet import Tile


@pytest.fixture(autouse=True)
def white(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "parse_mask", lambda text: MaskSpec(White()))


@pytest.fixture
def clip(tmp_path: Path) -> Path:
    frames = np.random.default_rng(1).integers(0, 200, (6, 40, 56, 3), np.uint8)
    frames[2:5, 10:14, 20:30] = 255
    folder = tmp_path / "clip"
    folder.mkdir()
    for t, frame in enumerate(frames):
        cv2.imwrite(str(folder / f"shot_{t + 7:03d}.png"), frame)
    return folder


@pytest.mark.parametrize("name", ["masks", "masks.mkv"])
def test_masks_go_back_in(clip: Path, tmp_path: Path, name: str) -> None:
    found = vidinpaint.detect(clip, tmp_path / name, what="mark")
    assert len(found.detections) == len(found.lines) == 3
    assert found.lines[0] == "mark  0.08 to 0.12 s  20,10,10,4  confidence 1.00"
    values = json.loads((tmp_path / "masks.json").read_text())
    assert (values["width"], values["height"], values["frames"]) == (56, 40, 6)
    assert values["detections"][1] == {
        "kind": "mark", "text": "", "confidence": 1.0, "start": 3, "stop": 4, "start_seconds": 0.12,
        "stop_seconds": 0.16, "box": [20, 10, 10, 4], "path": [], "mask_pixels": 40,
    }  # fmt: skip
    sheet = cv2.imread(str(tmp_path / "masks.jpg"))
    assert sheet is not None
    assert min(sheet.shape[:2]) > 100
    vidinpaint.inpaint(clip, tmp_path / name, tmp_path / "clean")
    for t in range(6):
        before, after = (cv2.imread(str(folder / f"shot_{t + 7:03d}.png")) for folder in (clip, tmp_path / "clean"))
        assert (before != after).any(-1).sum() == (40 if 2 <= t < 5 else 0)


def test_lines_of_text_are_read(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(module, "parse_mask", lambda text: MaskSpec(Text()))
    frames = blend(background(12, 2), text_layer("Where were you?", 80, 165, 2), lambda frame: float(frame > 2))
    folder = tmp_path / "clip"
    folder.mkdir()
    for t, frame in enumerate(frames):
        cv2.imwrite(str(folder / f"{t:03d}.png"), frame)
    found = vidinpaint.detect(folder, tmp_path / "masks", what="text")
    (line,) = json.loads((tmp_path / "masks.json").read_text(encoding="utf-8"))["detections"]
    assert line["text"].replace(" ", "").startswith("Wherewereyou")
    assert found.lines[0].endswith(repr(line["text"]))


@dataclass(frozen=True)
class Known(DetectingSource):
    """Finds the mark of `tests.marks.scene`."""

    def detect(self, footage: Footage) -> list[Detection]:
        place = trimmed(Box(0, 0, footage.width, footage.height), dilate(mark(0.5).alpha > 0.02, 1))
        return [Detection("mark", 0, len(footage), *place, 1.0)]


def test_the_sheet_shows_the_estimated_mark(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    shown: list[Tile] = []
    monkeypatch.setattr(module, "parse_mask", lambda text: MaskSpec(Known()))
    monkeypatch.setattr(module, "_write_sheet", lambda file, tiles: shown.extend(tiles))
    (tmp_path / "clip").mkdir()
    for t, frame in enumerate(blended(moving(16, 1), mark(0.5))):
        cv2.imwrite(str(tmp_path / "clip" / f"{t:03d}.png"), np.rint(frame * 255).astype(np.uint8))
    vidinpaint.detect(tmp_path / "clip", tmp_path / "masks", what="mark")
    assert [tile.label.split()[0] for tile in shown] == ["mark,", "mask,", "colour", "opacity", "confidence"]
    colour, opacity = (np.quantile(tile.image, 0.95) / 255 for tile in shown[2:4])
    assert opacity == pytest.approx(0.5, abs=0.06)
    assert colour == pytest.approx(0.75, abs=0.06)  # white over grey


def test_a_search_by_strokes_says_that_it_is_worse(clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.undo()
    assert vidinpaint.detect(clip, what="text").notes == []
    (note,) = vidinpaint.detect(clip, what="text:method=strokes").notes
    assert "worse" in note
    assert note in vidinpaint.inpaint(clip, "text:method=strokes", tmp_path / "clean").notes


def test_masks_have_the_numbers_of_their_frames(clip: Path, tmp_path: Path) -> None:
    vidinpaint.detect(clip, tmp_path / "masks", what="mark")
    assert sorted(file.name for file in (tmp_path / "masks").iterdir()) == [f"shot_{t:03d}.png" for t in range(7, 13)]


def test_nothing_found_is_an_answer(clip: Path, tmp_path: Path) -> None:
    assert vidinpaint.detect(clip, tmp_path / "masks", what="mark", end=0.08).lines == []
    assert json.loads((tmp_path / "masks.json").read_text())["detections"] == []
    assert not (tmp_path / "masks.jpg").exists()
    assert not cv2.imread(str(tmp_path / "masks" / "shot_007.png")).any()


def test_nothing_is_replaced_unasked(clip: Path, tmp_path: Path) -> None:
    (tmp_path / "masks.json").write_text("mine")
    with pytest.raises(OutputError, match="exists"):
        vidinpaint.detect(clip, tmp_path / "masks", what="mark")
    assert (tmp_path / "masks.json").read_text() == "mine"
    vidinpaint.detect(clip, tmp_path / "masks", what="mark", overwrite=True)
    vidinpaint.detect(clip, tmp_path / "masks", what="mark", overwrite=True)


def test_what_cannot_be_written_or_does_not_search_is_refused(
    clip: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(SettingError, match="FFV1"):
        vidinpaint.detect(clip, tmp_path / "masks.mp4", what="mark")
    monkeypatch.undo()
    with pytest.raises(MaskError, match="searches the clip"):
        vidinpaint.detect(clip, tmp_path / "masks", what=str(clip))
