"""NAL units in packets of both kinds."""

import pytest

from vidinpaint.video.splicing.nal_units import escaped, join_units, split_units, unescaped

UNITS = [b"\x67\x01", b"\x68\x00\x02\x80", b"\x65" + bytes(range(1, 200))]


@pytest.mark.parametrize("length_size", [0, 2, 4])
def test_units_are_joined_and_split(length_size: int) -> None:
    assert [*split_units(join_units(UNITS, length_size), length_size)] == UNITS


def test_start_codes_of_three_bytes_and_zeros_between_units() -> None:
    assert [*split_units(b"\0\0\1\x67\x01\0\0\0\0\1\x68\x80", 0)] == [b"\x67\x01", b"\x68\x80"]


@pytest.mark.parametrize(
    ("content", "written"),
    [
        (b"\0\0\1\x80", b"\0\0\3\1\x80"),
        (b"\0\0\0\0\0\1", b"\0\0\3\0\0\3\0\1"),
        (b"\0\0\3\4", b"\0\0\3\3\4"),
        (b"\0\0\4", b"\0\0\4"),
    ],
)
def test_no_start_code_lies_in_a_unit(content: bytes, written: bytes) -> None:
    assert escaped(content) == written
    assert unescaped(written) == content


def test_a_long_hole_of_zeros_stays_in_its_unit() -> None:
    """A regular expression would take hours for it."""
    damaged = b"\x65" + bytes(5_000_000) + b"\x80"
    assert [*split_units(b"\0\0\0\1" + damaged + b"\0\0\0\0\1\x41\0", 0)] == [damaged, b"\x41"]
