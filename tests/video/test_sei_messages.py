"""Closed captions and HDR10+ stay with their frames, as FFmpeg's decoders read them."""

import re
from fractions import Fraction
from pathlib import Path

import av
import numpy as np
import pytest
from av.sidedata.sidedata import Type

import vidinpaint
from vidinpaint.video.containers.frame_side_data import side_data
from vidinpaint.video.containers.sei_messages import _payloads
from vidinpaint.video.splicing.nal_units import escaped

COUNT, RATE, BOX = 100, 25, "8,8,12,12"
SETTINGS = {"plan": {"length": 30}, "encode": {"preset": "veryfast"}, "inpaint": {"method": "harmonic"}}
ENCODERS = {
    "h264": ("libx264", {"x264-params": "keyint=20:scenecut=0:b-adapt=0:bframes=2"}),
    "hevc": ("libx265", {"x265-params": "log-level=none:keyint=20:open-gop=0:scenecut=0:b-adapt=0:bframes=2"}),
    "mpeg2": ("mpeg2video", {"bf": "2"}),
}
FIRST_SLICE = {
    "h264": rb"\0?\0\0\x01[\x01\x21\x41\x61\x25\x65]",
    "hevc": rb"\0?\0\0\x01[\x00-\x2a]",
    "mpeg2": rb"\0\0\x01\x01",
}


def caption(number: int) -> bytes:
    """Two letters that tell the frame, and padding with zeros."""
    return b"\xb5\x00\x31GA94\x03\xc2\xff" + bytes([0xFC, 128 + number, 0xC1]) + b"\xfa\0\0\xff"


def hdr_plus(number: int) -> bytes:
    """One window, whose mean brightness tells the frame; its zeros have to be escaped."""
    bits = f"01{400:027b}0{0:051b}{number:017b}".ljust(120, "0")
    return b"\xb5\x00\x3c\x00\x01\x04\x01" + int(bits, 2).to_bytes(15)


def messages(codec: str, number: int) -> bytes:
    """In HEVC, one unit has both kinds. Otherwise every seventh frame has none."""
    if codec != "hevc" and number % 7 == 6:
        return b""
    if codec == "mpeg2":
        return b"\0\0\1\xb2" + caption(number)[3:]
    header, payloads = (b"\x06", [caption]) if codec == "h264" else (b"\x4e\x01", [caption, hdr_plus])
    content = b"".join(bytes([4, len(one(number))]) + one(number) for one in payloads)
    return b"\0\0\0\1" + header + escaped(content) + b"\x80"


def write(path: Path, codec: str) -> Path:
    picture = np.random.default_rng(0).integers(100, 140, (64, 96, 3), np.uint8)
    with av.open(str(path), "w") as container:
        stream = container.add_stream(ENCODERS[codec][0], RATE, ENCODERS[codec][1], width=96, height=64)
        frames = [av.VideoFrame.from_ndarray(picture, "rgb24") for _ in range(COUNT)]
        for old in [packet for frame in [*frames, None] for packet in stream.encode(frame)]:
            place = re.search(FIRST_SLICE[codec], data := bytes(old)).start()
            new = av.Packet(data[:place] + messages(codec, old.pts) + data[place:])
            new.pts, new.dts, new.time_base, new.is_keyframe = old.pts, old.dts, old.time_base, old.is_keyframe
            new.stream, new.duration = stream, 1
            container.mux(new)
    return path


def carried(path: Path, kind: Type = Type.A53_CC) -> list[bytes | None]:
    with av.open(str(path)) as container:
        return [side_data(frame).get(kind) for frame in container.decode(video=0)]


@pytest.mark.parametrize(
    ("codec", "suffix", "result"),
    [("h264", ".mp4", "h264"), ("h264", ".ts", "hevc"), ("hevc", ".mkv", "h264"), ("mpeg2", ".ts", "h264")],
)
def test_captions_stay_with_their_frames(tmp_path: Path, codec: str, suffix: str, result: str) -> None:
    source, output = write(tmp_path / f"in{suffix}", codec), tmp_path / "out.mp4"
    report = vidinpaint.inpaint(source, BOX, output, codec=result, render="full", settings=SETTINGS)
    assert len({*carried(source)}) > COUNT - COUNT // 7
    assert carried(output) == carried(source)
    assert not [note for note in report.notes if "captions" in note]


@pytest.mark.parametrize(("codec", "suffix"), [("h264", ".ts"), ("hevc", ".mp4")])
@pytest.mark.slow
def test_also_between_groups_that_are_copied(tmp_path: Path, codec: str, suffix: str) -> None:
    source, output = write(tmp_path / f"in{suffix}", codec), tmp_path / "out.mp4"
    report = vidinpaint.inpaint(source, [f"{BOX}@0.1-0.3", f"{BOX}@3.4-3.6"], output, render="smart", settings=SETTINGS)
    assert "60 of 100 frames were copied as they are" in report.notes
    assert any(carried(source, Type.DYNAMIC_HDR_PLUS)) == (codec == "hevc")
    for kind in (Type.A53_CC, Type.DYNAMIC_HDR_PLUS):
        assert carried(output, kind) == carried(source, kind)


def test_a_part_gets_those_of_its_own_frames(tmp_path: Path) -> None:
    source, output = write(tmp_path / "in.mp4", "h264"), tmp_path / "out.mkv"
    vidinpaint.inpaint(source, BOX, output, start=Fraction(83, RATE), end=Fraction(95, RATE), settings=SETTINGS)
    assert carried(output) == carried(source)[83:95]


def test_a_codec_without_a_place_for_them_is_named(tmp_path: Path) -> None:
    source = write(tmp_path / "in.mp4", "h264")
    report = vidinpaint.inpaint(source, BOX, tmp_path / "out.mkv", end=0.2, codec="ffv1", settings=SETTINGS)
    assert [note for note in report.notes if note.startswith("not kept: closed captions")]


def test_a_message_that_is_cut_off_is_left_out() -> None:
    whole = messages("hevc", 1)
    found = [_payloads(whole[:length], "hevc", b"") for length in range(len(whole) + 1)]
    assert {*map(tuple, found)} == {(), (caption(1),), (caption(1), hdr_plus(1))}
