"""Codecs are accepted under all of their usual names."""

import ctypes
import platform
from fractions import Fraction

import av
import numpy as np
import pytest

from tests.scenes import pan
from vidinpaint.core.errors import SettingError
from vidinpaint.stages.encode import Encode
from vidinpaint.video.files.encoding import ALIASES, CODECS, Encoding
from vidinpaint.video.pixels.planes import planar


@pytest.mark.parametrize(
    ("name", "codec"),
    [
        ("libx264", "h264"), ("avc", "h264"), ("libx265", "hevc"), ("h265", "hevc"), ("libvpx-vp9", "vp9"),
        *((codec, codec) for codec in CODECS),
    ],
)  # fmt: skip
def test_the_name_of_an_encoder_is_an_alias_of_its_codec(name: str, codec: str) -> None:
    assert Encoding(name).codec == codec
    assert Encode(codec=name) == Encode(codec=codec)  # the same settings under either name


def test_every_encoder_exists_and_every_alias_names_a_codec() -> None:
    assert set(ALIASES.values()) <= set(CODECS)
    assert set(CODECS.values()) <= set(ALIASES) | set(CODECS)
    for encoder in CODECS.values():
        assert av.Codec(encoder, "w").name == encoder


def test_an_unknown_codec_is_an_error_that_lists_all_names() -> None:
    with pytest.raises(SettingError) as caught:
        Encoding("prores_ks")
    for name in (*CODECS, *ALIASES):
        assert name in caught.value.expected
    with pytest.raises(SettingError, match="crf from 0 to 51 for hevc"):
        Encoding("libx265", crf=60)


@pytest.mark.parametrize("name", ["gbrap", "yuva444p12le", "yuva420p"])
def test_vp9_keeps_opacity_in_the_one_format_that_its_encoder_takes(name: str) -> None:
    format = planar(name)
    assert format is not None
    assert Encoding("vp9").pixel_format(format, 64, 48)[0] == "yuva420p"


@pytest.mark.skipif(platform.libc_ver()[0] != "glibc", reason="only glibc fills fresh memory on request")
def test_h264_does_not_depend_on_what_the_memory_held_before() -> None:
    frames = [np.rint(255 * frame).astype(np.uint8) for frame in pan(12, 48, 80, 0.3)]

    def encoded(filling: int) -> bytes:
        ctypes.CDLL(None).mallopt(-6, filling)  # M_PERTURB; 0 ends it
        encoder = av.CodecContext.create("libx264", "w")
        encoder.width, encoder.height, encoder.pix_fmt, encoder.time_base = 80, 48, "yuv420p", Fraction(1, 25)
        encoder.options = Encoding().encoder_options()
        pictures = [av.VideoFrame.from_ndarray(frame, "rgb24") for frame in frames]
        for t, picture in enumerate(pictures):
            picture.pts = t
        return b"".join(bytes(packet) for picture in (*pictures, None) for packet in encoder.encode(picture))

    assert len({encoded(filling) for filling in range(240, -1, -24)}) == 1
