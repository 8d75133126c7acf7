"""`filtered`: frames through one of FFmpeg's filters."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import chain

import av
from av.filter import Graph


def filtered(frames: Iterable[av.VideoFrame], name: str, options: str) -> Iterator[av.VideoFrame]:
    """What the filter makes of frames of one size and format, at least one; they keep their time stamps."""
    rest = iter(frames)
    first, graph = next(rest), Graph()
    source = graph.add(
        "buffer", video_size=f"{first.width}x{first.height}", pix_fmt=first.format.name,
        time_base=str(first.time_base or 1), colorspace=str(int(first.colorspace)), range=str(int(first.color_range)),
    )  # fmt: skip
    graph.link_nodes(source, graph.add(name, options), graph.add("buffersink")).configure()
    for frame in chain([first], rest, [None]):
        graph.vpush(frame)
        with suppress(av.BlockingIOError, av.EOFError):
            while True:
                yield graph.vpull()
