"""`deinterlaced`: whole pictures of the moment at which the first field of each frame was taken."""

import av
import numpy as np

from vidinpaint.core.clip import Clip, PixelFormat
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.video.interlacing.fields import ALIGNED, around, second_rows
from vidinpaint.video.interlacing.filtered import filtered
from vidinpaint.video.pixels.colour import samples_under
from vidinpaint.video.pixels.planes import frame_of, layout, planes_of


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
            if np.sign(delays[t]) != order:
                continue
            planes, rows = planes_of(frame.reformat(format=format.name), layout(format.name)), second_rows(order)
            for plane, new in zip(result.planes[: format.colour_planes], planes):
                plane[t, rows] = new[rows]
            for plane, old, (region, masked) in zip(result.planes, clip.planes, _masked(masks[t], format)):
                np.copyto(plane[t][region], old[t][region], where=masked)
    return result


def _masked(mask: np.ndarray, format: PixelFormat) -> list[tuple[tuple[slice, slice], np.ndarray]]:
    """For each plane of colour: a region around a mask bool (H, W), and the samples under it there; none if empty."""
    if not (box := bounding_box(mask)):
        return []
    box = around(box, ALIGNED, mask.shape)
    return [(format.slices(number, box), one) for number, one in enumerate(samples_under(mask, format, box))]


def _without_masked(clip: Clip, t: int, mask: np.ndarray) -> av.VideoFrame:
    """Frame t, with a smooth fill in each field under the mask: the filter would mix that into the rows beside it."""
    planes = [plane[t].copy() for plane in clip.planes]
    for plane, (region, masked) in zip(planes, _masked(mask, clip.format)):
        for rows in (slice(0, None, 2), slice(1, None, 2)):
            field = plane[region][rows]
            field[:] = np.rint(push_pull(field[..., None], ~masked[rows])[..., 0])
    frame = frame_of(planes, clip.format, clip.format.name)
    frame.pts = t
    return frame
