"""`with_messages`: newly encoded frames get the closed captions and the HDR10+ metadata of those that they replace.

Both lie within the packets of the video, as messages of supplemental enhancement information (SEI) that are registered
by ITU-T T.35, or in MPEG-2 as user data. They are copied from packet to packet by time; nothing is decoded. Sources:
ITU-T H.264, sections 7.3.2.3 and D.1.6; H.265, sections 7.3.5 and D.2.6; ATSC A/53, part 4.
"""

import re
from collections import deque
from collections.abc import Callable, Generator, Iterator
from contextlib import closing
from heapq import heappushpop
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import av

from vidinpaint.video.files.demuxing import main_video, open_container
from vidinpaint.video.splicing.nal_units import escaped, join_units, split_units, unescaped
from vidinpaint.video.splicing.syntax import SYNTAX
from vidinpaint.video.time_stamps.survey import read_clock

_ATSC = b"\xb5\x00\x31"
_KEPT = _ATSC + b"GA94\x03", b"\xb5\x00\x3c\x00\x01\x04"  # how the payloads of captions and of HDR10+ begin
_REGISTERED = 4  # the type of their messages
_END = b"\x80"  # of a unit
_OF_MPEG2 = re.compile(rb"\x00\x00\x01\xb2(GA94\x03.{,128}?)(?=\x00*\x00\x00\x01|\Z)", re.DOTALL)
_HEAD = re.compile(rb"(\xff*.)(\xff*.)", re.DOTALL)  # of a message: type and size, each the sum of its bytes
_REORDERED = 32  # places by which a codec moves a packet, at most, even if each is a field


class _Codec(NamedTuple):
    """header: of a unit with messages; is_slice: of the first byte of a unit."""

    header: bytes
    is_slice: Callable[[int], bool]


_CODECS = {
    "h264": _Codec(b"\x06", lambda first: 1 <= first & 31 <= 5),
    "hevc": _Codec(b"\x4e\x01", lambda first: first >> 1 < 32),
}


class _Carried(NamedTuple):
    """The time of a packet of the source, and the payloads of its messages."""

    pts: int
    payloads: list[bytes]


def with_messages(
    packets: Iterator[av.Packet], codec: str, length_size: int, source: Path | None, shift: int = 0
) -> Iterator[av.Packet]:
    """The packets, each with the messages of those of the source that are shown while it is.

    packets      in decoding order, with durations; times in the source's units, and `shift` earlier than there
    codec        of the packets; others than "h264" and "hevc" stay as they are
    length_size  as for `split_units`
    """
    if source is None or codec not in _CODECS:
        yield from packets
        return
    with closing(_carried(source)) as carried:
        shown, held = _in_display_order(carried), deque[_Carried](maxlen=2 * _REORDERED)
        for packet in packets:
            assert packet.pts is not None
            start = packet.pts + shift
            stop = start + (packet.duration or 1)
            while (not held or held[-1].pts < stop) and (following := next(shown, None)):
                held.append(following)
            payloads = [payload for one in held if start <= one.pts < stop for payload in one.payloads]
            yield _extended(packet, payloads, _CODECS[codec], length_size) if payloads else packet


def _carried(source: Path) -> Generator[_Carried, None, None]:
    """In decoding order; nothing where packets do not tell when they are shown, since captions would be scrambled."""
    clock = read_clock(source)
    with closing(open_container(source)) as container:
        stream = main_video(container, source)
        codec, header = stream.codec_context.name, stream.codec_context.extradata or b""
        if clock.in_decoding_order or codec not in (*_CODECS, "mpeg2video"):
            return
        for packet in clock.packets(container, [stream]):
            if packet.pts is not None:
                yield _Carried(packet.pts, _payloads(bytes(packet), codec, header))


def _in_display_order(carried: Iterator[_Carried]) -> Iterator[_Carried]:
    waiting = sorted(islice(carried, _REORDERED))
    for one in carried:
        yield heappushpop(waiting, one)
    yield from sorted(waiting)


def _payloads(data: bytes, codec: str, header: bytes) -> list[bytes]:
    """Those of a packet that are kept; header: FFmpeg's extradata."""
    if codec == "mpeg2video":
        return [_ATSC + found for found in _OF_MPEG2.findall(data)]
    if not any(beginning in data for beginning in _KEPT):  # much quicker than dividing it
        return []
    sei, units = _CODECS[codec].header, split_units(data, SYNTAX[codec].length_size(header))
    contents = (unescaped(unit[len(sei) :]) for unit in units if unit[0] == sei[0])
    return [payload for content in contents for payload in _registered(content) if payload.startswith(_KEPT)]


def _registered(content: bytes) -> Iterator[bytes]:
    """The payloads of the registered messages of a unit, as far as they are complete."""
    position = 0
    while head := _HEAD.match(content, position):
        position = head.end() + sum(head[2])
        if sum(head[1]) == _REGISTERED and position < len(content):
            yield content[head.end() : position]


def _extended(packet: av.Packet, payloads: list[bytes], codec: _Codec, length_size: int) -> av.Packet:
    """A copy of the packet with a unit for each payload, before its first slice."""
    units = [*split_units(bytes(packet), length_size)]
    first = next(place for place, unit in enumerate(units) if codec.is_slice(unit[0]))
    units[first:first] = (codec.header + escaped(_message(payload) + _END) for payload in payloads)
    new = av.Packet(join_units(units, length_size))
    new.pts, new.dts, new.duration, new.is_keyframe = packet.pts, packet.dts, packet.duration, packet.is_keyframe
    new.time_base = packet.time_base
    return new


def _message(payload: bytes) -> bytes:
    full, rest = divmod(len(payload), 255)
    return bytes([_REGISTERED, *[255] * full, rest]) + payload
