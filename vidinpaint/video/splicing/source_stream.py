"""`read_source_stream`: what splicing has to know of the video stream of a file; only its first frame is decoded."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import closing
from dataclasses import dataclass, replace
from fractions import Fraction
from itertools import islice
from pathlib import Path

import av
import numpy as np
from av.container import InputContainer
from av.video.stream import VideoStream

from vidinpaint.core.closed_groups import ClosedGroups
from vidinpaint.core.ranges import Range
from vidinpaint.video.containers.opacity import has_opacity
from vidinpaint.video.containers.stream_header import NAMES, side_data_boxes
from vidinpaint.video.files.demuxing import main_video, open_container
from vidinpaint.video.files.encoding import Encoding
from vidinpaint.video.files.truncation import is_truncated
from vidinpaint.video.splicing.nal_units import split_units
from vidinpaint.video.splicing.syntax import SYNTAX, Syntax, header_sets
from vidinpaint.video.time_stamps.rising import straightened
from vidinpaint.video.time_stamps.survey import read_clock

_MOST_REORDERING = 2  # places; our encoders use no more


class CannotSplice(Exception):
    """The packets of a clip cannot stay while others are replaced; the text says why, as the part of a sentence."""


@dataclass(frozen=True, eq=False)
class SourceStream:
    """A video stream of which some groups can be replaced.

    time_base   seconds per unit of its time stamps
    codec       a name of `CODECS`
    joints      frames, from 0 to the end, before which nothing is decoded that is shown from there on
    header      FFmpeg's extradata
    options     of FFmpeg's encoder, with which new packets fit among those of the source
    parameters  further ones of the encoder itself, see `Encoding.with_parameters`
    is_open     whether frames behind some key frames need those of the group before
    hides       whether players skip some packets, which are in no group: MP4 says that of what was cut off in front
    """

    path: Path
    time_base: Fraction
    groups: ClosedGroups
    joints: tuple[int, ...]
    codec: str
    header: bytes
    options: Mapping[str, str]
    parameters: str
    is_open: bool
    hides: bool

    @property
    def syntax(self) -> Syntax:
        return SYNTAX[self.codec]

    def fitting(self, encoding: Encoding) -> Encoding:
        """An encoding of the same quality whose packets can stand among those of the source."""
        options = {**self.options, **encoding.options}
        fitting = replace(encoding, codec=self.codec, options=options)
        return fitting.with_parameters(self.parameters) if self.parameters else fitting

    def around(self, start: int, stop: int) -> Range:
        """The frames that have to be replaced with start:stop: what is before and behind them does not need them."""
        return max(joint for joint in self.joints if joint <= start), self.groups.around(start, stop)[1]


def read_source_stream(path: str | Path, codecs: Collection[str] = SYNTAX.keys()) -> SourceStream:
    """Reads all packets. Raises `CannotSplice`, also for other codecs, and `ClipError` for what cannot be opened."""
    try:
        _check(path, codecs)
        return _read(path)
    except (av.FFmpegError, OSError, ValueError, IndexError) as error:  # what is damaged has any form
        raise CannotSplice("the clip is damaged") from error


def _read(path: str | Path) -> SourceStream:
    shown: list[int] = []
    decoded: list[int] = []
    starts: list[int] = []
    keys, hides = 0, False
    with closing(open_container(path)) as container:
        stream = main_video(container, path)
        codec, base, header = stream.codec_context.name, stream.time_base, stream.codec_context.extradata or b""
        assert base is not None
        syntax = SYNTAX[codec]
        sets = dict.fromkeys(header_sets(syntax, header))
        for packet in copied_video(container, stream, path):
            if packet.pts is None or packet.dts is None or packet.is_corrupt:
                raise CannotSplice("some packets of the clip are damaged or without a time")
            if has_opacity(packet):
                raise CannotSplice("the frames of the clip have a second picture with their opacity")
            if packet.is_keyframe:
                keys += 1
                units = [*split_units(bytes(packet), syntax.length_size(header))]
                sets |= dict.fromkeys(syntax.parameter_sets(units))
                if syntax.begins_closed_group(units):
                    starts.append(len(shown))
            if packet.is_discard:
                hides = True
                continue
            shown.append(packet.pts)
            decoded.append(packet.dts)
    pts, dts = np.array(shown, np.int64), np.array(decoded, np.int64)
    groups = ClosedGroups(np.sort(pts), _edges(pts, starts))
    encoder = syntax.encoder_options([*sets], _reordering(groups.pts, dts))
    if encoder is None:
        raise CannotSplice("the encoder does not know the profile of the clip, or the clip has no number left for it")
    is_open = keys >= len(groups.edges)
    return SourceStream(Path(path), base, groups, _joints(pts), codec, header, *encoder, is_open, hides)


def copied_video(container: InputContainer, stream: VideoStream, path: str | Path) -> Iterator[av.Packet]:
    """The packets of the video as they are copied, in decoding order."""
    packets = straightened(read_clock(path).packets(container, [stream]))
    return (packet for packet in packets if packet.size)


def shown_stamps(path: str | Path) -> np.ndarray:
    """int64 (T,), increasing: the time stamps of the packets of the video that players show."""
    with closing(open_container(path)) as container:
        packets = copied_video(container, main_video(container, path), path)
        return np.sort(np.array([packet.pts for packet in packets if not packet.is_discard], np.int64))


def _check(path: str | Path, codecs: Collection[str]) -> None:
    """Raise `CannotSplice` for what the header and the first frame say."""
    if is_truncated(path):
        raise CannotSplice("the clip is cut off")
    with closing(open_container(path)) as container:
        stream = main_video(container, path)
        if stream.codec_context.name not in codecs:
            raise CannotSplice(f"the clip is {stream.codec_context.name}, of which no groups are replaced")
        if any("Dolby" in NAMES[kind] for kind in side_data_boxes(stream)):
            raise CannotSplice("the frames of the clip have Dolby Vision metadata")
        first = islice(container.decode(stream), 1)
        if stream.codec_context.name == "hevc" and any(frame.interlaced_frame for frame in first):
            raise CannotSplice("the clip is interlaced HEVC")


def _edges(pts: np.ndarray, starts: list[int]) -> tuple[int, ...]:
    """The groups that begin at the packets `starts`; pts: int64 (T,), in decoding order."""
    if len(np.unique(pts)) < len(pts):
        raise CannotSplice("some frames of the clip have the same time")
    joints, shown = {*_joints(pts)}, np.sort(pts)
    closed = [start for start in starts if start and start in joints and shown[start] == pts[start]]
    return (0, *closed, len(pts))


def _joints(pts: np.ndarray) -> tuple[int, ...]:
    """See `SourceStream`; pts: int64 (T,), in decoding order."""
    latest, earliest = np.maximum.accumulate(pts), np.minimum.accumulate(pts[::-1])[::-1]
    return (0, *(np.flatnonzero(latest[:-1] < earliest[1:]) + 1).tolist(), len(pts))


def _reordering(shown: np.ndarray, decoded: np.ndarray) -> int:
    """By how many places new packets may be reordered if they take over the decoding times, int64 (T,), of the old."""
    places = np.arange(len(shown))
    for reordering in range(_MOST_REORDERING, -1, -1):
        if (decoded <= shown[np.maximum(places - reordering, 0)]).all():
            return reordering
    raise CannotSplice("some frames of the clip are decoded later than they are shown")
