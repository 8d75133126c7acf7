"""The flags by which players know that they have to deinterlace a frame, and which of its fields comes first.

PyAV shows only whether a frame is interlaced, and sets nothing; filters do both.
"""

from collections.abc import Iterable

import av

from vidinpaint.video.info import FieldOrder
from vidinpaint.video.interlacing.filtered import filtered

OF_STREAM = {"top": 4, "bottom": 5}
"""FFmpeg's AV_FIELD_TB and AV_FIELD_BT, which its own program writes into containers."""


def field_order_of(frame: av.VideoFrame) -> FieldOrder | None:
    """None for a progressive frame."""
    if not frame.interlaced_frame:
        return None
    return "top" if any(filtered([frame], "select", "eq(interlace_type,TOPFIRST)")) else "bottom"


def flagged(frames: Iterable[av.VideoFrame], order: FieldOrder) -> Iterable[av.VideoFrame]:
    """The same frames with the flags of interlaced ones."""
    return filtered(frames, "setfield", "tff" if order == "top" else "bff")
