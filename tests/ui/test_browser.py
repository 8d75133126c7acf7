"""The whole way in a real browser: open a clip, drag a box, follow the object, remove it, see the result."""

import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path

import cv2
import numpy as np
import pytest

from tests.reporting.browser import Browser, executable
from tests.tracking.scenes import RADIUS
from tests.ui.clips import CENTRES, write_clip
from tests.ui.server import TIMEOUT, Client, running_server
from vidinpaint.video.arrays.writer import rgb8
from vidinpaint.video.readers import open_reader

pytestmark = pytest.mark.skipif(executable is None, reason="no Chromium on this machine")

FRAME = 6


@pytest.fixture
def client() -> Iterator[Client]:
    with running_server() as client:
        yield client


@pytest.fixture
def browser(client: Client) -> Iterator[Browser]:
    browser = Browser()
    browser.open(client.server.address)
    yield browser
    browser.close()


def wait(browser: Browser, condition: str) -> None:
    """Wait until a JavaScript expression is true."""
    wait_until(lambda: bool(browser.value(condition)), condition)


def wait_until(is_met: Callable[[], bool], condition: str) -> None:
    deadline = time.monotonic() + TIMEOUT
    while not is_met():
        assert time.monotonic() < deadline, condition
        time.sleep(0.05)


def seen(selector: str) -> str:
    return f"Boolean(document.querySelector({selector!r})?.checkVisibility())"


def fill(browser: Browser, name: str, value: str) -> None:
    browser.value(f"document.getElementById({name!r}).value = {value!r}")


def click(browser: Browser, selector: str) -> None:
    browser.value(f"document.querySelector({selector!r}).click()")


def choose_file(browser: Browser, name: str, path: Path) -> None:
    """What a user does in the browser's dialogue for files."""
    found = browser.call("Runtime.evaluate", expression=f"document.getElementById({name!r})")
    browser.call("DOM.setFileInputFiles", files=[str(path)], objectId=found["result"]["objectId"])


def drag_around_the_ball(browser: Browser) -> None:
    box = "document.getElementById('sketch').getBoundingClientRect()"
    left, top, width, height = browser.value(f"(b => [b.x, b.y, b.width, b.height])({box})")
    (x, y), reach = CENTRES[FRAME], RADIUS + 3
    corners = [(left + (x + side) / 180 * width, top + (y + side) / 120 * height) for side in (-reach, reach)]
    browser.drag(corners[0], corners[1])


@pytest.mark.slow
def test_an_object_is_removed(client: Client, browser: Browser, tmp_path: Path) -> None:
    clip, output = tmp_path / "ball.mp4", tmp_path / "clean.mp4"
    write_clip(clip)
    fill(browser, "path", str(clip))
    click(browser, "#by-path button")
    wait(browser, seen("#picture"))
    for _ in range(FRAME):
        browser.key("ArrowRight", 39)
    assert browser.value("document.getElementById('frame').value") == str(FRAME)

    drag_around_the_ball(browser)
    wait(browser, seen("#items li"))
    assert browser.value("document.getElementById('remove').disabled") is False

    fill(browser, "output", str(output))
    fill(browser, "config", "preview")
    fill(browser, "shadows", "never")
    click(browser, "#remove")
    wait(browser, f"{seen('#outcome')} || {seen('#error')}")
    assert browser.value("document.getElementById('error').textContent") == ""
    assert str(output) in browser.value("document.getElementById('saved').textContent")
    assert browser.value(seen("#compare")) is True
    wait(browser, "document.getElementById('picture').width === 180")

    assert client.ask("download/1") == (200, output.read_bytes())
    with open_reader(output) as reader:
        frames = rgb8(reader.read(reader.stamps(), 0, len(CENTRES)))
    x, y = CENTRES[FRAME]
    middle = frames[FRAME, y - 8 : y + 8, x - 8 : x + 8].astype(int)
    assert np.mean(middle[..., 0] - middle[..., 2]) < 60  # of the red ball it was over 180
    assert browser.console == []
    assert all(address.startswith((client.server.address, "blob:")) for address in browser.requests)

    (run,) = client.session.queue.runs
    assert run.report
    run.report = replace(run.report, notes=("the sound is lost",))
    browser.open(client.server.address)  # again
    wait(browser, "Boolean(document.querySelector('#runs .place'))")
    click(browser, "#runs .place")
    wait(browser, seen("#notes li"))
    assert browser.value("document.getElementById('notes').textContent") == "the sound is lost"


def open_path(browser: Browser, path: Path) -> None:
    fill(browser, "path", str(path))
    click(browser, "#by-path button")
    wait(browser, f"document.getElementById('clip-name').textContent === {path.name!r}")
    wait(browser, seen("#picture"))


@pytest.mark.slow
def test_a_second_clip_waits_for_the_first(client: Client, browser: Browser, tmp_path: Path) -> None:
    for name in ("first", "second"):
        write_clip(tmp_path / f"{name}.mp4")
        open_path(browser, tmp_path / f"{name}.mp4")
        click(browser, "[value=box]")
        drag_around_the_ball(browser)
        wait(browser, seen("#items li"))
        fill(browser, "config", "preview")
        click(browser, "#remove")
        wait(browser, f"[...document.querySelectorAll('#runs b')].some(one => one.textContent === '{name}_clean.mp4')")
        if name == "first":
            click(browser, "#another")
            wait(browser, seen("#opening"))
    assert browser.value("[...document.querySelectorAll('#runs li')].map(one => one.className)") == [
        "running",
        "waiting",
    ]

    browser.open(client.server.address)  # again
    wait(browser, "document.querySelectorAll('#runs .done').length === 2")
    assert browser.value("document.getElementById('clip-name').textContent") == "second.mp4"
    click(browser, "#runs .place")
    wait(browser, "document.getElementById('clip-name').textContent === 'first.mp4'")
    wait(browser, seen("#outcome"))
    assert "first_clean.mp4" in browser.value("document.getElementById('saved').textContent")
    assert browser.value("document.querySelectorAll('#items li').length") == 1
    assert browser.console == []


@pytest.mark.slow
def test_a_clean_plate_is_added_limited_and_removed(client: Client, browser: Browser, tmp_path: Path) -> None:
    write_clip(tmp_path / "ball.mp4")
    cv2.imwrite(str(tmp_path / "painted.png"), np.full((120, 180, 3), 90, np.uint8))
    (tmp_path / "damaged.png").write_text("no picture")
    choose_file(browser, "file", tmp_path / "ball.mp4")
    wait(browser, seen("#picture"))

    click(browser, "#plate-box summary")
    choose_file(browser, "plate-file", tmp_path / "damaged.png")
    wait(browser, seen("#error"))
    assert "a clean plate" in browser.value("document.getElementById('error').textContent")
    choose_file(browser, "plate-file", tmp_path / "painted.png")
    wait(browser, "document.querySelector('#plates img')?.naturalWidth === 160")
    assert browser.value(seen("#error")) is False
    click(browser, "#plates input")
    wait_until(lambda: [plate.is_limited for plate in client.session.plates] == [True], "the plate is limited")
    assert browser.value("document.getElementById('panel').scrollWidth <= document.getElementById('panel').clientWidth")
    click(browser, "#plates button")
    wait(browser, "!document.querySelector('#plates li')")
    assert browser.console == [] or all("400" in line for line in browser.console)
