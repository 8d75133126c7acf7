"""`LayerOutput`: a second output with the inpainted pixels only, to be laid over the source in an editor.

The pixels of each window are stored without loss when it is computed, beside its segment, so that an interrupted run is
continued. At the end, frames are made from them: transparent wherever nothing was inpainted.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing
from dataclasses import replace
from itertools import repeat
from pathlib import Path
from typing import Any

import numpy as np

from vidinpaint.core.canvas import Canvas
from vidinpaint.core.clip import Clip
from vidinpaint.core.errors import StorageError
from vidinpaint.core.graph import MASK, WRITTEN, Graph
from vidinpaint.core.phrases import quoted
from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Plan, Window
from vidinpaint.execution.checkpoints.fingerprint import window_fingerprint
from vidinpaint.execution.checkpoints.segment_store import DiskStore, SegmentStore
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.temporary_folder import TemporaryFolder
from vidinpaint.stages.composite import Composite
from vidinpaint.video.files.decoder import Decoder
from vidinpaint.video.files.encoder import encode_segment
from vidinpaint.video.files.encoding import Encoding
from vidinpaint.video.files.prores import ProResWriter
from vidinpaint.video.folders.writer import FolderWriter
from vidinpaint.video.pixels.cut_out import cut_out, layer_info, transparent
from vidinpaint.video.pixels.planes import layout_of, planes_of
from vidinpaint.video.readers import Reader
from vidinpaint.video.writers import is_folder

Planes = Sequence[np.ndarray]


class LayerOutput:
    """Written in two steps, so that it appears together with the result: `write`, then `publish`.

    output       a .mov file, or a folder for PNG files
    store        of the job's windows; if it keeps no files, pixels are in a temporary folder until then
    fingerprint  of the result, see `vidinpaint.execution.jobs.clip_identity`
    """

    def __init__(self, output: str, graph: Graph, reader: Reader, store: SegmentStore, fingerprint: str) -> None:
        self._output, self._reader, self._info = Path(output), reader, layer_info(reader.info)
        self._fingerprint = fingerprint
        self._temporary: TemporaryFolder | None = None
        if isinstance(store, DiskStore):
            self._folder = store.folder
        else:
            self._temporary = TemporaryFolder()
            self._folder = open_folder(str(self._temporary.path))
        composites = [stage for stage in graph.stages.values() if isinstance(stage, Composite)]
        self._composite = composites[0] if composites else Composite()
        self._writer: FolderWriter | ProResWriter | None = None

    def store(self, window: Window, values: Mapping[str, Any], canvases: Sequence[Canvas]) -> None:
        """Store the pixels of a window that has just been computed; values: of all phases up to merge."""
        if not window.crops:
            return
        result, written = values["result"], values.get(WRITTEN, values[MASK])
        if self._composite.feather:  # the layer fades by its opacity instead
            written = values[MASK]
            result = replace(self._composite, feather=0)(values["clip"], written, canvases, window)
        for crop, name in zip(window.crops, self._names(window)):
            masks = written[window.owned][:, *crop.slices]
            pixels = cut_out(result, self._info.colour, crop, masks, self._composite.weight(masks))
            file = self._folder.scratch(".nut")
            try:
                encode_segment(file, pixels, self._info, Encoding("ffv1"))
                self._folder.put(file, name)
            finally:
                file.unlink(missing_ok=True)

    def holds(self, window: Window) -> bool:
        """Whether the pixels of a window are stored."""
        return all(self._folder.size(name) for name in self._names(window))

    def write(self, plan: Plan, changed: Range | None = None) -> None:
        """Write all frames of the clip; all windows must be stored.

        changed   the only frames that are not taken from the layer that is replaced. Default: there is none
        """
        start, stop = changed or (0, len(plan))
        reader, info = self._reader, self._info
        if is_folder(self._output):
            self._writer = FolderWriter(self._output, reader, overwrite=True)
        else:
            is_part = reader.start is not None or reader.end is not None
            self._writer = ProResWriter(self._output, info, plan.pts, is_part)
        for t, planes in enumerate(self._frames(plan)):
            if not start <= t < stop:
                self._writer.keep(t, int(plan.pts[t]))
                continue
            pts = plan.pts[t : t + 1]
            one = Clip(tuple(plane[None] for plane in planes), info.format, info.colour, pts, plan.time_base, t)
            self._writer.write(t, one)

    def publish(self) -> None:
        assert self._writer, "`write` comes first"
        self._writer.finish()

    def close(self) -> None:
        """Remove what was written and not published."""
        if self._writer:
            self._writer.abort()
        if self._temporary:
            self._temporary.close()

    def _names(self, window: Window) -> list[str]:
        """The name of a file for each crop; equal names mean equal pixels."""
        stem = window_fingerprint(self._fingerprint, window)[:24]
        return [f"layer.{stem}.{number}.nut" for number in range(len(window.crops))]

    def _stored(self, name: str) -> Path:
        file = self._folder.file(name)
        if file is None:
            actual = f"{quoted(self._folder.place)} without {name}"
            raise StorageError("the stored pixels of the layer", actual, "Run the same command again.")
        return file

    def _frames(self, plan: Plan) -> Iterator[Planes]:
        empty = [plane[0] for plane in transparent(1, self._info.height, self._info.width)]
        done = 0
        for window in plan.windows:
            if not window.crops:
                continue
            yield from repeat(empty, window.start - done)
            for crops in zip(*(_planes_in(self._stored(name)) for name in self._names(window)), strict=True):
                planes = [plane.copy() for plane in empty]
                for box, pixels in zip(window.crops, crops, strict=True):
                    for plane, values in zip(planes, pixels, strict=True):
                        plane[box.slices] = values
                yield planes
            done = window.stop
        yield from repeat(empty, len(plan) - done)


def _planes_in(segment: Path) -> Iterator[Planes]:
    """The planes of each frame of a segment, in order."""
    with closing(Decoder(segment)) as decoder:
        for _, frame in decoder.from_start():
            yield planes_of(frame, layout_of(frame))
