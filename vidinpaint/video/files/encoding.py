"""`Encoding`: how the result is compressed, and the pixel format of a codec that loses least."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import cache
from typing import Self

import av

from vidinpaint.core.clip import PixelFormat
from vidinpaint.core.errors import SettingError
from vidinpaint.core.settings import Settings, setting
from vidinpaint.video.info import FieldOrder
from vidinpaint.video.pixels.planes import layout, planar

CODECS = {"h264": "libx264", "hevc": "libx265", "ffv1": "ffv1", "vp9": "libvpx-vp9"}
"""Every codec, and FFmpeg's name of its encoder."""
ALIASES = {"avc": "h264", "h265": "hevc", **{encoder: codec for codec, encoder in CODECS.items() if encoder != codec}}
"""Other accepted names of a codec: that of its encoder, and that of the other standard body."""
_MAX_CRF = {"h264": 51, "hevc": 51, "vp9": 63}
_PRESETS = ("ultrafast", "superfast", "veryfast", "faster", "fast", "medium", "slow", "slower", "veryslow")
_TRIAL_OPTIONS = {"libx265": {"x265-params": "log-level=none"}, "libvpx-vp9": {"auto-alt-ref": "0"}}
_MIN_HEVC = 64  # pixels, a block: x265 damages its memory when it encodes smaller pictures
_KEY_FRAMES = 24  # frames from one key frame to the next, of a file that is to be cut: 2 to 25 % larger than without
_PARAMETERS = {"h264": "x264-params", "hevc": "x265-params"}
"""The option with the parameters of x264 and x265 that FFmpeg has no option for."""
_THREADS = 8  # constant, because x264's result depends on it and a clip may be encoded on several machines
_REPEATABLE = "cpu-independent=1"
"""Without it, x264's result on processors with AVX-512 depends on what the memory held before."""
_PACKED_EQUIVALENTS = {"gbrp": "bgr0", "gbrap": "bgra"}  # FFV1 accepts 8-bit RGB only in these formats; same samples


@dataclass(frozen=True)
class Encoding(Settings):
    """How the result is compressed."""

    codec: str = setting("h264", "Video codec; ffv1 is lossless.", choices=(*CODECS, *ALIASES))
    crf: int = setting(16, "Quality: 0 is best; up to 51 for h264 and hevc, 63 for vp9.", low=0, high=63)
    preset: str = setting("faster", "Speed of the encoder: slower ones make smaller files.", choices=_PRESETS)
    container: str = setting(
        "suffix", "Container: that of the output's suffix; auto changes the suffix where another loses fewer streams.",
        choices=("suffix", "auto"),
    )  # fmt: skip
    render: str = setting(
        "auto",
        "What is encoded: full, the whole clip; smart, only groups of pictures with masks, and the others are copied; "
        "auto, smart where that is possible.",
        choices=("auto", "smart", "full"),
    )
    options: Mapping[str, str] = setting({}, "Further options of FFmpeg's encoder, as strings.")

    def __post_init__(self) -> None:
        object.__setattr__(self, "codec", ALIASES.get(self.codec, self.codec))
        max_crf = _MAX_CRF.get(self.codec, 63)
        if not 0 <= self.crf <= max_crf:
            raise SettingError(f"a crf from 0 to {max_crf} for {self.codec}", str(self.crf), "Lower is better; try 16.")
        super().__post_init__()

    @property
    def encoder(self) -> str:
        """FFmpeg's name of the encoder."""
        return CODECS[self.codec]

    def encoder_options(self) -> dict[str, str]:
        """Options for FFmpeg. All segments of a clip get the same ones, so that they share one header."""
        quality = {"crf": str(self.crf)}
        codec_options = {
            # threads for slices of a frame, PyAV's default, cost up to 18 % of the size, most in short segments
            "h264": quality | {"preset": self.preset, "thread_type": "frame", "x264-params": _REPEATABLE},
            "hevc": quality | {"preset": self.preset, "x265-params": "log-level=none:open-gop=0:repeat-headers=0"},
            # FFmpeg chooses the number of slices: for some odd sizes it rejects a given one
            "ffv1": {"level": "3", "slicecrc": "1", "g": "1"},
            "vp9": quality | {"b": "0", "row-mt": "1", "cpu-used": "2", "auto-alt-ref": "0"},
        }[self.codec]
        return codec_options | {"threads": str(_THREADS)} | dict(self.options)

    def with_cuts(self) -> Self:
        """The same encoding with a key frame every second or so, at which the result can be cut exactly."""
        return self if self.codec == "ffv1" else replace(self, options={"g": str(_KEY_FRAMES), **self.options})

    def almost_lossless(self) -> Self:
        """An encoding with the same header that loses next to nothing (51 dB), for frames that were encoded before."""
        if self.codec not in _PARAMETERS:
            return replace(self, crf=4)
        return self.with_parameters("zones=0,9999999,q=8")  # another crf would change the header

    def interlaced(self, order: FieldOrder, format: PixelFormat, height: int) -> Self:
        """The same encoding for interlaced frames of this format and height.

        H.264 codes their fields apart, if both have whole rows of chroma. FFV1 needs only the flags of the frames, and
        the other codecs know no fields.
        """
        if self.codec != "h264" or height % (2 << format.chroma_y):
            return self
        return self.with_parameters("tff=1" if order == "top" else "bff=1")

    def with_parameters(self, parameters: str) -> Self:
        """The same encoding with further parameters of x264 or x265, as "name=value:name=value"."""
        name = _PARAMETERS[self.codec]
        given = self.encoder_options().get(name)
        return replace(self, options={**self.options, name: f"{given}:{parameters}" if given else parameters})

    def pixel_format(self, format: PixelFormat, width: int, height: int) -> tuple[str, str | None]:
        """FFmpeg's name of what a clip of this format is encoded as, and a note if that loses something."""
        if self.codec == "hevc" and min(width, height) < _MIN_HEVC:
            raise SettingError(
                f"at least {_MIN_HEVC} x {_MIN_HEVC} pixels for hevc", f"{width} x {height}", "Take another codec."
            )
        offered = [offer.name for offer in av.Codec(self.encoder, "w").video_formats or ()]
        suitable = [name for name in offered if self._may_hold(name, width, height)]
        for name in (format.name, _PACKED_EQUIVALENTS.get(format.name)):
            if name in suitable and _encodes(self.encoder, name, width % 2, height % 2):
                return name, None
        choices = [(name, offer) for name in suitable if (offer := planar(name)) and offer.kind in (format.kind, "yuv")]
        choices = [(name, offer) for name, offer in choices if "j" not in name and name != format.name]
        for name, offer in sorted(choices, key=lambda choice: _losses(format, choice[1])):
            if _encodes(self.encoder, name, width % 2, height % 2):
                return name, _note(format, offer, self.codec)
        raise SettingError(f"a codec that holds {format.name} of {width} x {height}", self.codec, "Try ffv1 or h264.")

    def _may_hold(self, name: str, width: int, height: int) -> bool:
        """H.264 and HEVC crop in whole chroma samples only, so an odd size needs full-size chroma along that axis.

        Builds of x265 list opacity but lack it, and to ask one for it damages its memory.
        """
        if self.codec not in ("h264", "hevc"):
            return True
        format = layout(name).format
        return not (format.alpha or (format.chroma_x and width % 2) or (format.chroma_y and height % 2))


@cache
def _encodes(encoder: str, name: str, odd_width: int, odd_height: int) -> bool:
    """Whether an encoder really encodes a pixel format: many are built without some of those that they list."""
    context = av.CodecContext.create(encoder, "w")
    assert isinstance(context, av.VideoCodecContext)
    context.width, context.height, context.pix_fmt = 64 + odd_width, 64 + odd_height, name
    context.time_base = Fraction(1, 25)
    context.options = _TRIAL_OPTIONS.get(encoder, {})
    try:
        return bool([*context.encode(av.VideoFrame(context.width, context.height, name)), *context.encode(None)])
    except (av.FFmpegError, OSError):
        return False


def _losses(original: PixelFormat, offer: PixelFormat) -> tuple[int, ...]:
    """What is lost by storing `original` as `offer`, most important first; then what is wasted."""
    # RGB becomes 4:2:0, the one form of H.264 that every player shows; ffv1 keeps RGB as it is
    chroma = (1, 1) if original.kind == "rgb" else (original.chroma_x, original.chroma_y)
    coarser = max(0, offer.chroma_x - chroma[0]) + max(0, offer.chroma_y - chroma[1])
    finer = max(0, chroma[0] - offer.chroma_x) + max(0, chroma[1] - offer.chroma_y)
    return (
        int(original.alpha and not offer.alpha),
        int(offer.kind != original.kind),
        max(0, original.bits - offer.bits),
        coarser if original.kind != "grey" else 0,
        max(0, offer.bits - original.bits),
        finer,
        int(offer.alpha and not original.alpha),
    )


def _note(original: PixelFormat, offer: PixelFormat, codec: str) -> str:
    alpha, kind, bits, coarser, *_ = _losses(original, offer)
    lost = []
    if kind and original.kind == "rgb":
        lost.append("RGB became YUV (BT.709)")
    if alpha:
        lost.append("opacity is lost")
    if bits:
        lost.append(f"{original.bits} bits became {offer.bits}")
    if coarser:
        lost.append("chroma became coarser")
    return f"{codec} cannot hold {original.name}: encoded as {offer.name}, {', '.join(lost) or 'nothing is lost'}"
