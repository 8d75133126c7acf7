"""`deinterlaced`: whole pictures of the moment at which the first field of each frame was taken."""

import av
import numpy as np

from vidinpaint.core.clip import Clip
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.video.interlacing.filtered import filtered
from vidinpaint.video.pixels.colour import samples_under
from vidinpaint.video.pixels.planes import frame_of, layout, planes_of


def second_rows(delay: float) -> slice:
    """The rows, in any plane, of the later field of a frame; delay: see `deinterlaced`."""
    return slice(int(delay > 0), None, 2)


def deinterlaced(clip: Clip, delays: np.ndarray, masks: np.ndarray) -> Clip:
    """The frames with the rows of their later fields interpolated where anything moves, by FFmpeg's filter bwdif.

    delays  float32 (T,): time from the even rows of each frame to its odd ones, in frames. Frames with 0 stay as they
            are; if all do, the result is the clip itself
    masks   bool (T, H, W), True = inpaint: what they hide stays as it is, and does not get into other pixels

    Each frame depends on the two beside it.
    """
    if not delays.any():
        return clip
    result, format = clip.tail(clip.first), clip.format
    for order in {*np.sign(delays[delays != 0])}:
        frames = (_without_masked(clip, t, masks[t]) for t in range(len(clip)))
        for t, frame in enumerate(filtered(frames, "bwdif", f"mode=send_frame:parity={'tff' if order > 0 else 'bff'}")):
            if np.sign(delays[t]) == order:
                planes = planes_of(frame.reformat(format=format.name), layout(format.name))
                for number, new in enumerate(planes[: format.colour_planes]):
                    np.copyto(result.planes[number][t], new, where=~samples_under(masks[t], format, number))
    return result


def _without_masked(clip: Clip, t: int, mask: np.ndarray) -> av.VideoFrame:
    """Frame t, with a smooth fill in each field under the mask: the filter would mix that into the rows beside it."""
    planes = [plane[t].copy() for plane in clip.planes]
    for number, plane in enumerate(planes[: clip.format.colour_planes]):
        masked = samples_under(mask, clip.format, number)
        for rows in (slice(0, None, 2), slice(1, None, 2)):
            _fill(plane[rows], masked[rows])
    frame = frame_of(planes, clip.format, clip.format.name)
    frame.pts = t
    return frame


def _fill(field: np.ndarray, masked: np.ndarray) -> None:
    if box := bounding_box(masked):
        around = box.expanded(1, 1, *masked.shape[::-1]).slices
        field[around] = np.rint(push_pull(field[around][..., None].astype(np.float32), ~masked[around])[..., 0])
