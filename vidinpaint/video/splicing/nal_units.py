"""NAL units, the pieces of H.264 and HEVC packets: behind start codes (Annex B), or each behind its length.

MP4 and Matroska store lengths, transport streams store start codes. Other codecs have whole packets only.
"""

import re
from collections.abc import Iterable, Iterator

WHOLE = -1
"""Instead of the size of the lengths: packets are not divided."""
_START_CODE = b"\0\0\0\1"
_EMULATED = re.compile(rb"\x00\x00\x03")
_MUST_BE_ESCAPED = re.compile(rb"\x00\x00(?=[\x00-\x03])")


def split_units(data: bytes, length_size: int) -> Iterator[bytes]:
    """The NAL units of a packet; length_size: bytes of the length before each, 0 for start codes, or WHOLE."""
    if length_size == WHOLE:
        yield data
        return
    if not length_size:
        yield from filter(None, (unit.rstrip(b"\0") for unit in data.split(b"\0\0\1")))  # none ends in a zero
        return
    position = 0
    while position + length_size < len(data):
        begin = position + length_size
        position = begin + int.from_bytes(data[position:begin])
        if begin < position:
            yield data[begin:position]


def join_units(units: Iterable[bytes], length_size: int) -> bytes:
    """The packet that consists of these NAL units; length_size as for `split_units`."""
    if length_size == WHOLE:
        return b"".join(units)
    if not length_size:
        return b"".join(_START_CODE + unit for unit in units)
    return b"".join(len(unit).to_bytes(length_size) + unit for unit in units)


def unescaped(data: bytes) -> bytes:
    """The content of a NAL unit, without the bytes that keep start codes out of it."""
    return _EMULATED.sub(b"\0\0", data)


def escaped(data: bytes) -> bytes:
    """The reverse of `unescaped`."""
    return _MUST_BE_ESCAPED.sub(b"\0\0\3", data)
