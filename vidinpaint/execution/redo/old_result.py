"""`OldResult`: the file of which a part is made again; its other packets are copied to the new one."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from pathlib import Path

import numpy as np

from vidinpaint.core.errors import ClipError, OutputError
from vidinpaint.core.phrases import quoted
from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.execution.redo.span import parse_span
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.inputs import local_copy
from vidinpaint.execution.storage.places import is_url, split
from vidinpaint.execution.storage.temporary_folder import TemporaryFolder
from vidinpaint.video.atomic_output import atomic_output
from vidinpaint.video.files.encoding import Encoding
from vidinpaint.video.files.writer import FileWriter
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import Reader, open_reader
from vidinpaint.video.splicing.source_stream import CannotSplice, SourceStream, read_source_stream

_MAX_DIFFERENCE = 0.05  # of pixels from 0 to 1, in the median


@dataclass(frozen=True)
class OldResult:
    """reader: of its frames; writer: of the new result, which takes the frames of the span."""

    place: str
    reader: Reader
    stream: SourceStream
    writer: FileWriter

    @classmethod
    @contextmanager
    def open(cls, place: str, new: Path, encoding: Encoding) -> "Iterator[OldResult]":
        """encoding: of the frames that are made again, but for the codec. Raises OutputError where none can be."""
        path = local_copy(place)
        with open_reader(path, strict=False) as reader:
            try:
                stream = read_source_stream(path)
                encoding = replace(encoding, codec=stream.codec).with_cuts()  # for the next time
                with FileWriter(new, reader, encoding, True) as writer:
                    if not writer.copies:
                        raise CannotSplice("its packets have no times")
                    writer.copy_around(stream)
                    yield cls(place, reader, stream, writer)
            except CannotSplice as obstacle:
                expected, remedy = "a result of which a part can be replaced", "Inpaint the whole clip again."
                raise OutputError(expected, f"{quoted(place)}: {obstacle}", remedy) from None

    def span(self, text: str) -> Range:
        """The frames that `parse_span` reads."""
        pts = self.stream.groups.pts
        return parse_span(text, pts, self.stream.time_base, self.reader.locate(pts).zero)

    def check_source(self, clip: str, source: Reader, pts: np.ndarray, frame: int) -> None:
        """Raise ClipError unless the frames of a clip can stand in the place of those of the result.

        Raises OutputError for a grey clip in H.264: the frames beside a span would be encoded in colour.

        pts     int64 (T,): the time stamps of the clip
        frame   the one whose pixels are compared, too; most of them are not inpainted
        """
        encoding, found = Encoding(self.stream.codec), []
        if source.info.format.kind == "grey" and self.stream.codec == "h264":  # FFmpeg decodes it with chroma
            remedy = "Inpaint the whole clip again; with --codec hevc, parts can be replaced afterwards."
            raise OutputError("a result of which a part can be replaced", f"{quoted(self.place)}: grey H.264", remedy)
        for info, length in ((self.reader.info, len(self.stream.groups.pts)), (source.info, len(pts))):
            format, _ = encoding.pixel_format(info.format, info.width, info.height)
            found.append(f"{length} frames of {info.width} x {info.height} pixels ({format})")
        if found[0] != found[1]:
            remedy = "Name the clip that the result was made from. For a part of one, inpaint it with --keep-work."
            raise ClipError(f"a clip of {found[0]} for {quoted(self.place)}", f"{quoted(clip)} of {found[1]}", remedy)
        whole = Box(0, 0, source.info.width, source.info.height)
        both = (self.reader, self.stream.groups.pts), (source, pts)
        one, other = (rgb_from_planes(reader.read(times, frame, frame + 1), whole) for reader, times in both)
        if np.median(np.abs(one - other)) > _MAX_DIFFERENCE:
            actual = f"{quoted(clip)}, whose frame {frame} is another picture"
            raise ClipError(f"the clip from which {quoted(self.place)} was made", actual, "Check the names of both.")


@contextmanager
def replacement(place: str) -> Iterator[Path]:
    """A path of this machine for a file that takes the place of one at a path or URL, when the context ends."""
    if not is_url(place):
        with atomic_output(Path(place)) as new:
            yield new
        return
    parent, name = split(place)
    folder = TemporaryFolder()
    try:
        yield folder.path / name
        open_folder(parent).put(folder.path / name, name)
    finally:
        folder.close()
