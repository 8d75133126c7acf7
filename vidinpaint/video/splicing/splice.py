"""`Splice`: puts newly encoded segments in the place of some frames of a stream."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

import av
import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.video.containers.segments import index_segments
from vidinpaint.video.containers.sei_messages import with_messages
from vidinpaint.video.splicing.nal_units import join_units, split_units
from vidinpaint.video.splicing.source_stream import SourceStream
from vidinpaint.video.splicing.syntax import extended, header_sets


@dataclass(frozen=True, eq=False)
class Splice:
    """The new packets take over the decoding times of those that they replace.

    stream    the source
    segments  by their frames, in order; those that follow each other directly can be replaced together, see
              `SourceStream.around`
    """

    stream: SourceStream
    segments: Mapping[Range, Path]

    @property
    def header(self) -> bytes:
        """FFmpeg's extradata for old and new packets."""
        return extended(self.stream.syntax, self.stream.header, self._new_sets())

    def packets(self, old: Iterator[av.Packet]) -> Iterator[av.Packet]:
        """The packets of the result in decoding order; old: all packets of the source."""
        is_replaced = np.zeros(len(self.stream.groups.pts), bool)
        for start, stop in self.segments:
            is_replaced[start:stop] = True
        bare = (packet for frames, segment in self.segments.items() for packet in self._encoded(segment, frames[1]))
        new = with_messages(
            bare, self.stream.codec, self.stream.syntax.length_size(self.stream.header), self.stream.path
        )
        place = -1
        for packet in old:
            place += not packet.is_discard
            if not is_replaced[max(place, 0)]:
                yield packet
            elif not packet.is_discard:  # nothing refers to what is hidden any more
                encoded = next(new)
                encoded.dts = packet.dts
                yield encoded

    def _encoded(self, segment: Path, stop: int) -> Iterator[av.Packet]:
        """The packets of a segment as the stream stores them; stop: the frame behind them."""
        syntax, pts = self.stream.syntax, self.stream.groups.pts
        is_last = all(start != stop for start, _ in self.segments)
        length_size = syntax.length_size(self.stream.header)
        encoded_size = min(length_size, 0)  # encoders write start codes
        in_front = [] if length_size else self._new_sets()  # such a stream has them between its frames
        durations = np.diff(pts, append=2 * pts[-1] - pts[-2])
        (stamps,) = index_segments([segment], self.stream.time_base)
        with av.open(str(segment)) as container:
            encoded = (packet for packet in container.demux(video=0) if packet.size)
            for number, (packet, stamp) in enumerate(zip(encoded, stamps.tolist()), 1):
                units = syntax.fitted(split_units(bytes(packet), encoded_size), is_last and number == len(stamps))
                new = av.Packet(join_units([*(in_front if packet.is_keyframe else ()), *units], length_size))
                new.is_keyframe, new.pts, new.time_base = packet.is_keyframe, stamp, self.stream.time_base
                new.duration = int(durations[np.searchsorted(pts, stamp)])
                yield new

    def _new_sets(self) -> list[bytes]:
        syntax = self.stream.syntax
        with av.open(str(next(iter(self.segments.values())))) as container:
            header = container.streams.video[0].codec_context.extradata or b""
        return syntax.fitted(header_sets(syntax, header), False)
