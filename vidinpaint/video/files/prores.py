"""`ProResWriter`: writes frames with opacity as ProRes 4444, the format in which editors exchange them."""

import shutil
from collections.abc import Generator
from contextlib import closing, suppress
from pathlib import Path

import av
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.core.errors import OutputError
from vidinpaint.core.phrases import quoted
from vidinpaint.video.atomic_output import publish, temporary_folder
from vidinpaint.video.containers.kinds import container_kind
from vidinpaint.video.containers.mux import first_stamp, tag_video
from vidinpaint.video.containers.muxing_errors import output_errors
from vidinpaint.video.containers.timecode import time_code_tag
from vidinpaint.video.files.demuxing import main_video, open_container
from vidinpaint.video.files.encoder import set_tags
from vidinpaint.video.files.writer import verify_frames
from vidinpaint.video.info import VideoInfo
from vidinpaint.video.pixels.planes import frame_of

_OPTIONS = {
    "profile": "4444",
    "vendor": "apl0",  # that of Apple's encoder, which some editors look for
    "flags": "+qscale",
    "global_quality": "118",  # the finest quantisation; as good as the default and five times as fast
    "threads": "1",  # so that each frame comes out at once
}


class ProResWriter:
    """The file appears under its name when `finish` has verified it.

    info       of the frames, which have the pixel format yuva444p10le
    pts        int64 (T,): the time stamps of all frames that will be written
    is_part    whether the first one becomes 0, as in the result for a part of a clip
    """

    def __init__(self, output: Path, info: VideoInfo, pts: np.ndarray, is_part: bool) -> None:
        self._output, self._info = output, info
        self._pts = pts - first_stamp(pts, is_part)
        step = max(1, round(1 / (info.rate * info.time_base)))
        self._durations = np.diff(self._pts, append=self._pts[-1] + step)
        self._empty = b""
        self._old = self._old_packets()
        self._folder = temporary_folder(output)
        self._file = self._folder / output.name
        kind = container_kind(output)
        with output_errors(output):
            options = kind.options(info.time_base, set())
            self._container = av.open(str(self._file), "w", format=kind.name, container_options=options)
            self._stream = self._container.add_stream(
                "prores_ks", rate=info.rate, options=_OPTIONS, time_base=info.time_base,
                width=info.width, height=info.height, pix_fmt=info.format.name,
            )  # fmt: skip
            tag_video(self._stream, info, info.tags)
            if Path(info.path).is_file():
                start = int(pts[0]) * info.time_base if is_part else None
                self._container.metadata.update(time_code_tag(Path(info.path), start))

    def write(self, index: int, clip: Clip) -> None:
        """Write the frame `index`, a clip of its own."""
        with output_errors(self._output):
            self._store(index, self._encoded(clip))

    def keep(self, index: int, stamp: int) -> None:
        """Copy the frame `index` from the file that will be replaced, after those before it; see `FolderWriter`."""
        data = next((data for number, data in self._old if number == index), None)
        if data is None:
            expected = f"a layer of {len(self._pts)} frames, as --layer writes it"
            raise OutputError(expected, f"another file in {quoted(self._output)}", "Inpaint the whole clip again.")
        with output_errors(self._output):
            self._store(index, data)

    def _old_packets(self) -> Generator[tuple[int, bytes]]:
        with closing(open_container(self._output)) as container:
            stream = main_video(container, self._output)
            size = stream.codec_context.width, stream.codec_context.height
            if stream.codec_context.name == "prores" and size == (self._info.width, self._info.height):
                packets = (bytes(packet) for packet in container.demux(stream) if packet.size)
                yield from enumerate(packets)

    def _store(self, index: int, data: bytes) -> None:
        packet = av.Packet(data)
        packet.stream, packet.time_base, packet.is_keyframe = self._stream, self._info.time_base, True
        packet.pts = packet.dts = int(self._pts[index])
        packet.duration = int(self._durations[index])
        self._container.mux_one(packet)

    def _encoded(self, clip: Clip) -> bytes:
        """The packet of a frame; all that show nothing share one, because they may be nearly the whole clip."""
        shows_something = clip.planes[-1].any()
        if self._empty and not shows_something:
            return self._empty
        frame = frame_of([plane[0] for plane in clip.planes], clip.format, clip.format.name)
        set_tags(frame, self._info.tags)
        (packet,) = self._stream.encode(frame)
        data = bytes(packet)
        if not shows_something:
            self._empty = data
        return data

    def finish(self) -> None:
        self._old.close()
        try:
            with output_errors(self._output):
                self._container.close()
            verify_frames(self._file, self._pts, self._info.time_base)
            publish(self._file, self._output)
        finally:
            self.abort()

    def abort(self) -> None:
        with suppress(av.FFmpegError):  # a full disk, which has been reported
            self._container.close()
        shutil.rmtree(self._folder, ignore_errors=True)
