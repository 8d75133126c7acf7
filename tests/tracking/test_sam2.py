"""SAM 2 behind the interface of tracking: the same masks as the library's own way, with a few frames in memory."""

import json
import shutil
import sys
from pathlib import Path
from types import SimpleNamespace

import cv2
import numpy as np
import pytest

pytest.importorskip("transformers", minversion="5.0")
import torch
from transformers import Sam2VideoModel

from tests.small_sam2 import SIDE, write_small_sam2
from tests.tracking.scenes import flying_ball, footage
from vidinpaint.cli import main
from vidinpaint.core.errors import WeightsError
from vidinpaint.core.window import Box
from vidinpaint.masks.specs import parse_mask
from vidinpaint.tracking import sam2_memory
from vidinpaint.tracking.sam2 import Sam2
from vidinpaint.tracking.sam2_memory import Sam2Memory, loaded_model
from vidinpaint.tracking.track import KeyMask
from vidinpaint.weights import running
from vidinpaint.weights.network_folder import network_from_folder

COUNT = 12
BOX = Box(13, 28, 34, 34)


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return write_small_sam2(tmp_path_factory.mktemp("sam2") / "small")


@pytest.fixture(scope="module")
def ball() -> tuple[np.ndarray, np.ndarray]:
    return flying_ball([(30 + 8 * t, 45 + 3 * t) for t in range(COUNT)])


@pytest.mark.parametrize("backwards", [False, True])
def test_frame_by_frame_finds_what_the_whole_clip_gives(
    folder: Path, ball: tuple[np.ndarray, np.ndarray], backwards: bool
) -> None:
    """The library's own way holds all frames; what is dropped here was not looked at any more."""
    frames, truth = ball
    model = loaded_model(folder, torch.device("cpu"))
    key, order = (COUNT - 1, range(COUNT - 2, -1, -1)) if backwards else (0, range(1, COUNT))
    memory = Sam2Memory(model)
    memory.learn(key, frames[key], truth[key])
    found = {frame: memory.follow(frame, frames[frame], backwards) for frame in order}

    session = memory._processor.init_video_session(video=list(frames))
    memory._processor.add_inputs_to_inference_session(session, key, 0, input_masks=_scaled(truth[key]))
    for one in model.propagate_in_video_iterator(session, start_frame_idx=key, reverse=backwards):
        if one.frame_idx != key:
            np.testing.assert_allclose(found[one.frame_idx], one.pred_masks[0, 0].numpy(), atol=1e-3)
    assert np.ptp([mask.mean() for mask in found.values()]) > 1e-2  # otherwise the comparison would mean little
    assert not memory._session.processed_frames
    assert len(memory._outputs["non_cond_frame_outputs"]) <= 5 < COUNT - 1


def test_a_cpu_sees_smaller_pictures(
    folder: Path, ball: tuple[np.ndarray, np.ndarray], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(sam2_memory, "CPU_SIDE", SIDE // 2)
    copy = Path(shutil.copytree(folder, folder.parent / "for a CPU"))
    memory = Sam2Memory(loaded_model(copy, torch.device("cpu")))
    memory.learn(0, ball[0][0], ball[1][0])
    whole = Sam2Memory(network_from_folder(copy, Sam2VideoModel))
    whole.learn(0, ball[0][0], ball[1][0])
    smaller, larger = (one.follow(1, ball[0][1], backwards=False).shape for one in (memory, whole))
    assert larger == (2 * smaller[0], 2 * smaller[1])


def _scaled(mask: np.ndarray) -> np.ndarray:
    return cv2.resize(mask.astype(np.float32), (SIDE, SIDE), interpolation=cv2.INTER_AREA) > 0.5


def test_keys_are_kept_and_all_frames_of_their_shots_are_found(
    folder: Path, ball: tuple[np.ndarray, np.ndarray]
) -> None:
    frames, truth = ball
    keys = [KeyMask(frame, truth[frame]) for frame in (9, 3, 4, 5, 6, 7)]
    clip = footage(frames, shots=((0, 2), (2, 11), (11, 12)))
    found = list(Sam2(str(folder), "cpu").track(clip, keys))
    assert [frame for frame, _ in found] == list(range(2, 11))
    assert all(mask.shape == truth[0].shape and mask.dtype == np.bool_ and mask.any() for _, mask in found)
    for key in keys:
        np.testing.assert_array_equal(dict(found)[key.frame], key.mask)


def test_it_is_shown_the_surroundings_of_the_object_and_more_while_that_is_lost(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """In place of the network, what is red is the object. It is gone for a while, and comes back far away."""
    frames, truth = flying_ball([(25 + 4 * t, 30) for t in range(4)] + [(-99, 0)] * 6 + [(155, 95)] * 2)
    shares = []

    def red(memory: Sam2Memory, frame: int, picture: np.ndarray, backwards: bool) -> np.ndarray:
        shares.append(picture.size / frames[0].size)
        return picture[..., 0] - np.float32(200)

    monkeypatch.setattr(Sam2Memory, "follow", red)
    found = Sam2(str(folder), "cpu").track(footage(frames), [KeyMask(0, truth[0])])
    np.testing.assert_array_equal([mask for _, mask in found], truth)
    assert max(shares[:4]) < 0.2


def test_an_object_smaller_than_a_pixel_of_the_network_is_learned(
    folder: Path, ball: tuple[np.ndarray, np.ndarray]
) -> None:
    speck = np.zeros(ball[1][0].shape, bool)
    speck[50, 60] = True
    memory = Sam2Memory(loaded_model(folder, torch.device("cpu")))
    memory.learn(0, ball[0][0], speck)
    assert memory._session.mask_inputs_per_obj[0][0].any()


def test_a_box_and_the_command_line(folder: Path, ball: tuple[np.ndarray, np.ndarray], tmp_path: Path) -> None:
    frames, _ = ball
    expected = Sam2(str(folder), "cpu").object_in_box(frames[0], BOX)
    clip, masks = tmp_path / "clip", tmp_path / "masks"
    clip.mkdir()
    for number, frame in enumerate(frames[:3]):
        cv2.imwrite(str(clip / f"{number:03d}.png"), frame[..., ::-1])
    box = f"{BOX.x},{BOX.y},{BOX.width},{BOX.height}@0"
    assert main(["track", str(clip), "--box", box, "--tracker", str(folder), "-o", str(masks), "--quiet"]) == 0
    np.testing.assert_array_equal(cv2.imread(str(masks / "000.png"), 0) > 127, expected)
    assert len([*masks.iterdir()]) == 3


def test_the_tracker_of_a_mask_is_a_setting() -> None:
    source = parse_mask("track:1,2,30,40@2.5,tracker=/data/sam2.1-hiera-tiny,device=cpu").source
    assert (source.keys, source.tracker, source.device) == ("1,2,30,40@2.5", "/data/sam2.1-hiera-tiny", "cpu")


def test_a_config_as_it_is_published(folder: Path, tmp_path: Path) -> None:
    """Published ones name a setting that newer versions of transformers have moved."""
    copy = Path(shutil.copytree(folder, tmp_path / "copy"))
    config = json.loads((copy / "config.json").read_text())
    del config["rope_parameters"]
    (copy / "config.json").write_text(json.dumps({**config, "memory_attention_rope_theta": 10000}))
    models = [loaded_model(one, torch.device("cpu")) for one in (folder, copy)]
    first, second = (one.memory_attention.rotary_emb.state_dict() for one in models)
    assert models[0].config.rope_parameters == models[1].config.rope_parameters
    assert first.keys() == second.keys()


def test_without_the_extra_or_weights_one_line_says_what_to_do(
    folder: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with pytest.raises(WeightsError, match=r"Get sam2\.1-hiera-tiny/ from https://huggingface\.co/facebook"):
        Sam2("sam2", "cpu")
    with pytest.raises(WeightsError, match="'sam3', which does not exist"):
        Sam2("sam3", "cpu")
    old = Path(shutil.copytree(folder, tmp_path / "old"))
    with monkeypatch.context() as patch:
        patch.setitem(sys.modules, "transformers", SimpleNamespace(__version__="4.51", __spec__=True))
        with pytest.raises(WeightsError, match=r"with SAM 2, found 4\.51\. Upgrade"):
            Sam2(str(old), "cpu")
    monkeypatch.setattr(running, "find_spec", lambda name: None if name == "transformers" else True)
    with pytest.raises(WeightsError, match=r"package transformers.*pip install 'vidinpaint\[sam\]'"):
        Sam2("sam2", "cpu")


def truncated(folder: Path) -> None:
    content = (folder / "model.safetensors").read_bytes()
    (folder / "model.safetensors").write_bytes(content[: len(content) // 2])


def another_model(folder: Path) -> None:
    config = json.loads((folder / "config.json").read_text())
    (folder / "config.json").write_text(json.dumps({**config, "memory_attention_num_layers": 2}))


def pickled(folder: Path) -> None:
    (folder / "model.safetensors").rename(folder / "pytorch_model.bin")


@pytest.mark.parametrize(
    ("spoil", "message"),
    [
        (truncated, "that transformers can load"),
        (another_model, "all tensors of Sam2VideoModel"),
        (pickled, r"\.bin files only, which may run code"),
        (lambda folder: (folder / "config.json").unlink(), "that transformers can load"),
        (lambda folder: (folder / "config.json").write_text("{"), "that transformers can load"),
    ],
)
def test_damaged_folders_are_refused_in_one_line(spoil, message: str, folder: Path, tmp_path: Path) -> None:
    copy = Path(shutil.copytree(folder, tmp_path / "copy"))
    spoil(copy)
    with pytest.raises(WeightsError, match=message) as caught:
        Sam2(str(copy), "cpu")
    assert "\n" not in str(caught.value)
    assert str(copy) in str(caught.value)
