"""`--flow auto`: RAFT if its weights are installed, otherwise DIS; resolved before any work and named in the report."""

from pathlib import Path
from types import SimpleNamespace

import cv2
import numpy as np
import pytest
import torch

from tests.scenes import pan
from vidinpaint import inpaint
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.flow_pair import NOT_FOLLOWED
from vidinpaint.flow.masked_dis import MaskedDis
from vidinpaint.masks.fit import MaskFit
from vidinpaint.networks.raft import Raft as RaftNetwork
from vidinpaint.stages.flow import EstimateFlow
from vidinpaint.weights import catalogue
from vidinpaint.weights.loading import save_weights


@pytest.fixture
def no_weights(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Path:
    """No weights in the package, and an empty user folder for weights."""
    monkeypatch.setattr(catalogue, "BUNDLED_FOLDER", tmp_path / "bundled")
    monkeypatch.setenv("VIDINPAINT_WEIGHTS", str(tmp_path))
    return tmp_path


def save_random_weights(folder: Path) -> Path:
    torch.manual_seed(0)
    save_weights(folder / "raft.safetensors", "raft", {"size": "small"}, RaftNetwork("small").state_dict())
    return folder / "raft.safetensors"


def test_without_weights_dis_is_selected_and_the_note_says_why(no_weights: Path) -> None:
    resolved = EstimateFlow(method="auto").resolved()
    assert resolved["method"] == "masked_dis"
    assert "DIS" in resolved["note"]
    assert "raft" in resolved["note"].lower()


def test_with_installed_weights_raft_is_selected_with_exactly_these(no_weights: Path) -> None:
    path = save_random_weights(no_weights)
    resolved = EstimateFlow(method="auto").resolved()
    assert resolved["method"] == "raft"
    assert resolved["raft"]["weights"] == str(path)
    assert str(path) in resolved["note"]


def test_with_bundled_weights_alone_dis_is_selected_unless_they_are_requested(no_weights: Path) -> None:
    (no_weights / "bundled").mkdir()
    save_random_weights(no_weights / "bundled")
    resolved = EstimateFlow(method="auto").resolved()
    assert resolved["method"] == "masked_dis"
    assert "gain nothing" in resolved["note"]
    resolved = EstimateFlow(method="auto", options={"raft": {"weights": "raft"}}).resolved()
    assert resolved["method"] == "raft"
    assert resolved["raft"]["weights"] == "raft"


def test_without_torch_dis_is_selected(no_weights: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    save_random_weights(no_weights)
    monkeypatch.setattr("vidinpaint.weights.running.find_spec", lambda name: None)
    resolved = EstimateFlow(method="auto").resolved()
    assert resolved["method"] == "masked_dis"
    assert "torch" in resolved["note"]


@pytest.mark.parametrize("installed", [True, False])
def test_the_report_names_the_selected_method_and_why(no_weights: Path, installed: bool) -> None:
    if installed:
        save_random_weights(no_weights)
    frames = np.random.default_rng(0).integers(0, 255, (3, 48, 64, 3), np.uint8)
    (no_weights / "clip").mkdir()
    for number, frame in enumerate(frames):
        cv2.imwrite(str(no_weights / "clip" / f"{number}.png"), frame)
    settings = ["flow.raft.iterations=1", "method.curation=false"]  # its network is gone, too
    report = inpaint(no_weights / "clip", "20,20,8,8", no_weights / "out", flow="auto", settings=settings)
    assert report.settings["flow"]["method"] == ("raft" if installed else "masked_dis")
    assert sum(note.startswith("flow: RAFT" if installed else "flow: DIS") for note in report.notes) == 1


def test_beside_places_at_rest_motion_is_estimated_around_thin_masks_too(monkeypatch: pytest.MonkeyPatch) -> None:
    """Thin strokes leave no masked block in downscaled frames, and still need the motion around them."""
    monkeypatch.setattr("vidinpaint.stages.flow.FEW_PIXELS", 0)
    frames, source = pan(4, 96, 256, 2.0), np.zeros((4, 96, 256), np.uint8)
    source[:, 80, 20:24], source[:, 10, 10] = Source.UNFILLED, Source.PROPAGATED
    flow = EstimateFlow(longest=128)(SimpleNamespace(width=256, height=96), MaskFit(), Canvas(frames, source))
    assert flow.step == 2
    assert (flow.forward_error[:, 40, 10:12] < NOT_FOLLOWED).all()
    assert (flow.forward_error[:, :, 120:] == NOT_FOLLOWED).all()


@pytest.mark.parametrize(("height", "rows", "sparse"), [(720, 8, True), (720, 50, False), (360, 8, False)])
def test_fewer_patches_are_matched_only_around_thin_masks_in_large_frames(
    monkeypatch: pytest.MonkeyPatch, height: int, rows: int, sparse: bool
) -> None:
    monkeypatch.setattr("vidinpaint.stages.flow.FEW_PIXELS", 0)
    used, around = set(), MaskedDis.estimate_around
    monkeypatch.setattr(
        MaskedDis, "estimate_around", lambda self, *clip: used.add(self.stride > 3) or around(self, *clip)
    )
    world = cv2.resize(np.random.default_rng(0).random((20, 26, 3), np.float32), (208, 160))
    frames = np.stack([world[:, 4 * t : 4 * t + 192] for t in range(3)])
    source = np.full(frames.shape[:3], Source.ORIGINAL, np.uint8)
    source[:, 40 : 40 + rows, 50:140] = Source.UNFILLED
    flow = EstimateFlow()(SimpleNamespace(width=height * 16 // 9, height=height), MaskFit(), Canvas(frames, source))
    assert used == {sparse}
    assert np.median(flow.forward[..., 0]) == pytest.approx(-4, abs=0.2)


@pytest.mark.parametrize(("rows", "masked_frames", "step"), [(8, 3, 1), (8, 2, 2), (50, 3, 2)])
def test_in_large_frames_only_the_strokes_of_a_logo_get_flow_at_full_size(
    rows: int, masked_frames: int, step: int
) -> None:
    frames, source = pan(3, 160, 192, 2.0), np.full((3, 160, 192), Source.ORIGINAL, np.uint8)
    source[:masked_frames, 40 : 40 + rows, 50:140] = Source.UNFILLED
    assert EstimateFlow()(SimpleNamespace(width=1280, height=720), MaskFit(), Canvas(frames, source)).step == step


def test_motion_that_bends_is_followed_under_strokes() -> None:
    y, x = np.mgrid[:120, :160].astype(np.float32)
    motion, world = 2 * np.sin(y / 12), pan(1, 120, 160, 0.0)[0]
    frames = np.stack([cv2.remap(world, x - t * motion, y, cv2.INTER_CUBIC) for t in range(4)])
    strokes = (x % 20 < 5) & (abs(x - 80) < 50) & (abs(y - 60) < 30)
    source = np.repeat(np.where(strokes, Source.UNFILLED, Source.ORIGINAL).astype(np.uint8)[None], 4, 0)
    flow = EstimateFlow()(SimpleNamespace(width=640, height=360), MaskFit(), Canvas(frames, source))
    assert np.abs(flow.forward[..., 0] - motion)[:, strokes].mean() < 0.06  # 0.075 by planes and trajectories


@pytest.mark.parametrize(
    ("method", "outlined", "width", "side", "step"),
    [
        ("masked_dis", True, 854, 140, 2),
        ("masked_dis", True, 1920, 140, 2),
        ("masked_dis", True, 854, 100, 1),
        ("masked_dis", True, 640, 140, 1),
        ("masked_dis", False, 854, 140, 1),
        ("dis", True, 854, 140, 1),
    ],
)
def test_flow_behind_a_large_object_is_halved_earlier(
    method: str, outlined: bool, width: int, side: int, step: int
) -> None:
    frames, source = pan(5, 200, 260, 3.0), np.full((5, 200, 260), Source.ORIGINAL, np.uint8)
    for t in range(2):  # then it has left
        source[t, 30 : 30 + side, 50 + 5 * t :][:, :side] = Source.UNFILLED
    clip = SimpleNamespace(width=width, height=width * 9 // 16)
    flow = EstimateFlow(method)(clip, MaskFit(follows=outlined), Canvas(frames, source))
    assert flow.step == step
    assert np.median(flow.forward[..., 0]) == pytest.approx(-3, abs=0.1)


def test_beside_places_at_rest_the_finer_frames_are_those_of_the_same_part(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, source, given = pan(3, 96, 640, 2.0), np.zeros((3, 96, 640), np.uint8), []
    source[:, 10, 10] = Source.PROPAGATED
    for t, frame in enumerate(source):
        frame[10:80, 400 + 4 * t : 470 + 4 * t] = Source.UNFILLED
    monkeypatch.setattr(MaskedDis, "match_finer", lambda self, *pair: given.append(pair))
    flow = EstimateFlow()(SimpleNamespace(width=1280, height=720), MaskFit(), Canvas(frames, source))
    left = np.flatnonzero(flow.forward_error[0, 0] != NOT_FOLLOWED)[0]
    _, masks, forward, _ = min(given, key=lambda pair: pair[1][0, 30].argmax())
    assert left > 0
    assert masks.shape[2] == 2 * forward.shape[1]
    assert 2 * left + masks[0, 30].argmax() == 400
