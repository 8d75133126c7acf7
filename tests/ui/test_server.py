"""The server without a browser: who may ask, what is served, what is refused."""

import json
import os
from collections.abc import Iterator
from pathlib import Path

import cv2
import numpy as np
import pytest

from tests.ui.clips import CENTRES, write_clip
from tests.ui.server import Client, running_server
from vidinpaint.core.errors import SettingError
from vidinpaint.ui.selection import Item
from vidinpaint.ui.server import Server
from vidinpaint.ui.session import Session


@pytest.fixture(scope="module")
def clip(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("clip") / "ball.mp4"
    write_clip(path)
    return path


@pytest.fixture
def client() -> Iterator[Client]:
    with running_server() as client:
        yield client


@pytest.fixture
def opened(client: Client, clip: Path) -> Client:
    assert client.post("open", path=str(clip))["clip"]
    return client


def picture(data: bytes) -> np.ndarray:
    image = cv2.imdecode(np.frombuffer(data, np.uint8), cv2.IMREAD_UNCHANGED)
    assert image is not None
    return np.asarray(image)


def masked(client: Client, frame: int) -> np.ndarray:
    """bool (H, W): what the page shows as marked."""
    status, data = client.ask(f"mask/{client.session.version}/{frame}")
    assert status == 200
    return picture(data)[..., 3] > 0


def test_only_the_page_itself_may_ask(client: Client) -> None:
    port = client.server.server_port
    assert client.ask("")[0] == 200
    assert client.ask("", Host=f"localhost:{port}", Origin=f"http://127.0.0.1:{port}")[0] == 200
    refused = [
        client.ask("/"),
        client.ask("/state"),
        client.ask(f"/{client.server.token[:-1]}/state"),
        client.ask("state", Host="evil.example"),
        client.ask("state", Host=f"evil.example:{port}"),
        client.ask("state", Origin="http://evil.example"),
        client.ask("state", Origin="null"),
        client.ask("open", b'{"path": "/"}', Origin=f"http://evil.example:{port}"),
    ]
    assert {status for status, _ in refused} == {403}
    assert client.server.address.startswith("http://127.0.0.1:")


@pytest.mark.parametrize(
    "path",
    ["../session.py", "%2e%2e%2fsession.py", "..%2Fserver.py", "/etc/passwd", "download", "nothing", "frame/clip/1/0"],
)
def test_nothing_else_is_served(client: Client, path: str) -> None:
    status, content = client.ask(path)
    assert status in (403, 404)
    assert len(content) < 200


def test_the_page_loads_nothing_from_elsewhere(client: Client) -> None:
    page = client.ask("")[1].decode()
    files = [name for name in ("main.js", "page.css", "text.js", "icon.svg") if client.ask(name)[0] == 200]
    assert len(files) == 4
    assert "//" not in page.replace("http://www.w3.org", "")


def test_a_wrong_path_gives_the_line_of_the_command_line(client: Client, tmp_path: Path) -> None:
    (tmp_path / "text.mp4").write_text("no video")
    for path in ("/nowhere/clip.mp4", str(tmp_path / "text.mp4"), "", str(tmp_path)):
        error = client.post("open", path=path)["error"]
        assert error.startswith("expected ")
        assert "\n" not in error
    assert json.loads(client.ask("state")[1])["clip"] is None


def test_frames_are_small_images_in_any_order(opened: Client) -> None:
    number = json.loads(opened.ask("state")[1])["clip"]
    facts = json.loads(opened.ask("clip")[1])
    assert (facts["width"], facts["height"], len(facts["times"])) == (180, 120, 12)
    for frame in (11, 0, 5):
        image = picture(opened.ask(f"frame/clip/{number}/{frame}")[1])
        x, y = CENTRES[frame]
        assert image.shape == (120, 180, 3)
        assert image[y - 6, x, 2] > 200 > 90 > image[y - 6, x, 0]  # the ball is red there
    assert [opened.ask(f"frame/clip/{number}/{frame}")[0] for frame in ("12", "-1", "x", "9" * 30)] == [404] * 4


def test_an_uploaded_clip_is_opened_and_removed_at_the_end(clip: Path) -> None:
    with running_server() as client:
        status, reply = client.ask("upload?name=..%2F..%2Fmy%20clip.mp4", clip.read_bytes())
        assert (status, json.loads(reply)["error"]) == (200, "")
        path = client.session.opened().path
        assert (path.name, path.read_bytes()) == ("my clip.mp4", clip.read_bytes())
        assert client.session.folder in path.parents
    assert not client.session.folder.exists()


def test_areas_are_drawn_erased_and_undone(opened: Client) -> None:
    common = {"frame": 3, "width": 10, "item": 0}
    opened.post("draw", tool="box", points=[[20, 30], [60, 50]], **common)
    assert masked(opened, 9).sum() == 40 * 20
    opened.post("draw", tool="eraser", points=[[0, 40], [180, 40]], **common)
    opened.post("draw", tool="polygon", points=[[100, 10], [160, 10], [100, 70]], **common)
    mask = masked(opened, 0)
    assert not mask[40, :90].any()
    assert mask[15, 105]
    assert len(opened.post("undo")["items"]) == 1
    assert not masked(opened, 0)[15, 105]
    assert masked(opened, 0).any()
    state = opened.post("delete", item=opened.session.selection[0].number)
    assert (state["items"], state["can_undo"]) == ([], True)


@pytest.mark.parametrize(
    ("action", "values"),
    [
        ("draw", {"tool": "brush", "points": [[float("nan"), 1]], "frame": 0, "width": 5, "item": 0}),
        ("draw", {"tool": "brush", "points": [["1", 1]], "frame": 0, "width": 5, "item": 0}),
        ("draw", {"tool": "brush", "points": [], "frame": 0, "width": 5, "item": 0}),
        ("draw", {"tool": "rm -rf", "points": [[1, 1]], "frame": 0, "width": 5, "item": 0}),
        ("draw", {"tool": "brush", "points": [[1, 1]], "frame": 12, "width": 5, "item": 0}),
        ("draw", {"tool": "brush", "points": [[1, 1]], "frame": 0, "width": 10**9, "item": 0}),
        ("draw", {"tool": "brush", "points": [[1, 1]], "frame": 0, "width": 5, "item": 77}),
        ("follow", {"points": [[5, 5], [6, 6]], "frame": 0}),
        ("find", {"what": "../x"}),
        ("delete", {"item": True}),
        ("remove", {"output": "x.mp4"}),
        ("redo", {"start": 0, "stop": 5}),
        ("redo", {"start": 5, "stop": 5}),
        ("show", {"run": 7}),
        ("retry", {"run": "x"}),
        ("limit_plate", {"plate": 1, "is_limited": True}),
        ("preview", {"frame": 0, "config": "/etc/passwd"}),
        ("open", {"path": "a\0b"}),
        ("open", {"path": ["a"]}),
    ],
)
def test_hostile_values_are_refused_with_one_line(opened: Client, action: str, values: dict[str, object]) -> None:
    status, reply = opened.ask(action, json.dumps(values).encode())
    error = json.loads(reply)["error"]
    assert (status, error[:9]) == (400, "expected ")
    assert "\n" not in error
    assert opened.session.job is None


@pytest.mark.parametrize("body", [b"[]", b"{", b"\xff\xfe", b"[" * 100_000, b"1"])
def test_hostile_json_is_refused(opened: Client, body: bytes) -> None:
    assert opened.ask("draw", body)[0] == 400


def test_the_command_line_names_the_masks_that_are_written(opened: Client, tmp_path: Path) -> None:
    opened.post("draw", tool="box", points=[[20, 30], [60, 50]], frame=0, width=5, item=0)
    values = {"output": str(tmp_path / "my clean.mp4"), "config": "best", "grow": 4, "settings": "flow.passes=2"}
    opened.post("masks", **values)
    assert opened.finished()["error"] == ""
    masks = tmp_path / "my clean_mask.png"
    assert (cv2.imread(str(masks), cv2.IMREAD_GRAYSCALE) > 0).sum() == 40 * 20
    command = opened.post("command", **values)["command"]
    mask, output = (f'"{path}"' if os.name == "nt" else f"'{path}'" for path in (masks, values["output"]))
    assert f"--mask {mask} --config=best --grow=4 --set=flow.passes=2 --keep-work -o {output}" in command


@pytest.mark.parametrize(
    ("values", "words"),
    [
        ({"grow": 0}, "--grow=0 --keep-work"),
        ({"shadows": "ground"}, "--set=shadows.when=ground --keep-work"),
        ({"shadows": "always", "codec": "hevc"}, "--shadows --codec=hevc --keep-work"),
        ({"shadows": "never", "layer": True}, "--no-shadows --layer={layer} --keep-work"),
    ],
)
def test_options_are_words_of_the_command_line(
    opened: Client, tmp_path: Path, values: dict[str, object], words: str
) -> None:
    opened.post("draw", tool="box", points=[[20, 30], [60, 50]], frame=0, width=5, item=0)
    command = opened.post("command", output=str(tmp_path / "clean.mp4"), **values)["command"]
    assert f"clean_mask.png {words.format(layer=tmp_path / 'clean_layer.mov')} -o " in command


def test_an_output_that_cannot_be_written_is_refused_at_once(opened: Client, clip: Path, tmp_path: Path) -> None:
    opened.post("draw", tool="box", points=[[20, 30], [60, 50]], frame=0, width=5, item=0)
    for output in (tmp_path / "nowhere" / "x.mp4", tmp_path / "x.txt", clip):
        assert opened.post("remove", output=str(output))["error"].startswith("expected ")
    assert list(tmp_path.iterdir()) == []


def test_a_failure_is_shown_and_a_cancelled_job_stops(opened: Client, tmp_path: Path) -> None:
    opened.post("draw", tool="box", points=[[20, 30], [60, 50]], frame=0, width=5, item=0)
    opened.post("remove", output=str(tmp_path / "x.mp4"), settings="flow.nonsense=1")
    assert "nonsense" in opened.finished()["error"]
    assert opened.post("find", what="text")["job"]["kind"] == "find"
    assert "one thing at a time" in opened.post("find", what="text")["error"]
    job = opened.session.job
    assert job is not None
    assert opened.post("cancel")["job"] is None
    assert not job.is_running

    (run,) = opened.post("remove", output=str(tmp_path / "x.mp4"))["runs"]
    job = opened.session.queue.run(run["number"]).job
    assert job is not None
    assert opened.post("stop", run=run["number"])["runs"][0]["state"] == "stopped"
    assert not job.is_running
    assert not (tmp_path / "x.mp4").exists()


def test_a_port_in_use_is_named(client: Client) -> None:
    session = Session()
    for port in (client.server.server_port, 1 << 20):
        with pytest.raises(SettingError, match="port"):
            Server(session, port)
    session.close()


@pytest.mark.skipif(os.name == "nt", reason="no file modes")
def test_the_temporary_folder_is_private(client: Client) -> None:
    assert client.session.folder.stat().st_mode & 0o077 == 0


@pytest.mark.parametrize(("grow", "words"), [("auto", "--set=mask_fit.tracked=true"), (0, "--grow=0")])
def test_objects_get_masks_of_their_own(opened: Client, tmp_path: Path, grow: str | int, words: str) -> None:
    opened.post("draw", tool="box", points=[[20, 30], [60, 50]], frame=0, width=5, item=0)
    opened.session._steps.append((*opened.session.selection, Item(9, "object")))
    command = opened.post("command", output=str(tmp_path / "clean.mp4"), grow=grow)["command"]
    assert f"--mask {tmp_path / 'clean_masks'} --mask {tmp_path / 'clean_mask.png'} {words} --keep-work" in command
