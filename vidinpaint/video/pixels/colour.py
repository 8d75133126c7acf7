"""Converts crops from a clip's own planes to float RGB, and writes RGB back under the masks only.

Matrices are those of ITU-R BT.601, BT.709 and BT.2020 (non-constant luminance); code values those of BT.709 section 5
and, for full range, of JFIF. Chroma is sited left and, in 4:2:0, between two rows (H.264's default); in full-range
4:2:0 also between two columns (JFIF). FFmpeg's own location tag cannot be read through PyAV.
"""

from dataclasses import replace
from functools import lru_cache, partial, reduce

import cv2
import numpy as np

from vidinpaint.core.clip import Clip, Colour, Matrix, PixelFormat
from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import block_means
from vidinpaint.numerics.threads import in_threads
from vidinpaint.video.pixels.chroma import downsample, upsample, with_reach
from vidinpaint.video.pixels.clean_chroma import clean_chroma
from vidinpaint.video.pixels.out_of_gamut import RING, out_of_gamut

_LUMA: dict[Matrix, tuple[float, float]] = {  # luma weights of red and blue
    "bt601": (0.299, 0.114),
    "bt709": (0.2126, 0.0722),
    "bt2020": (0.2627, 0.0593),
}
_SAMPLES_PER_SIDE = 5  # at least this many samples squared are averaged for one pixel of a downscaled frame
_CLEANED = 8  # chroma samples around a mask that `clean_chroma` looks at, at most
_STRIPE = 130_000  # pixels that are converted at once: they stay in the processor's own memory
_MARGIN = 2  # chroma samples around a crop that its pixels depend on, also after two passes of a factor of two


def rgb_from_planes(clip: Clip, box: Box, masks: np.ndarray | None = None) -> np.ndarray:
    """Pixels of a crop as float32 (T, h, w, 3) RGB in [0, 1]; values outside of the range are clipped.

    masks  bool (T, h, w), True = inpaint: chroma beside them is given without the colour that leaked from under them
           (`clean_chroma`). Masks outside the crop are not seen, so the crop should have a margin. Default: chroma as
           it is
    """
    result, rows = np.empty((len(clip), box.height, box.width, 3), np.float32), 1 + _STRIPE // box.width

    def convert(t: int) -> None:
        planes = tuple(plane[t] for plane in clip.planes)
        if masks is not None and masks[t].any() and (clip.format.chroma_x or clip.format.chroma_y):
            planes = _without_leaks(planes, clip.format, box, masks[t])
        in_threads(partial(convert_stripe, planes, result[t]), range(0, box.height, rows))

    def convert_stripe(planes: tuple[np.ndarray, ...], picture: np.ndarray, top: int) -> None:
        stripe = picture[top : top + rows]
        codes = _codes(planes, clip.format, clip.colour, Box(box.x, box.y + top, box.width, len(stripe)))
        np.clip(_to_rgb(codes, clip.format, clip.colour), 0, 1, out=stripe)

    in_threads(convert, range(len(clip)))
    return result


def luma_from_planes(clip: Clip, box: Box) -> np.ndarray:
    """The luma of a crop, float32 (T, h, w) in [0, 1]: what `luma_of` finds in its pixels, without a conversion."""
    if clip.format.kind == "rgb":
        return np.stack([luma_of(pixels, clip.colour) for pixels in rgb_from_planes(clip, box)])
    to_rgb = _transforms(replace(clip.format, kind="grey"), clip.colour)[0].astype(np.float32)
    luma = clip.planes[0][:, *box.slices] * to_rgb[0, 0]
    luma += to_rgb[0, 3]
    return np.asarray(np.clip(luma, 0, 1, out=luma))


def luma_of(pixels: np.ndarray, colour: Colour) -> np.ndarray:
    """float32 (h, w) of RGB pixels float32 (h, w, 3), by the matrix of a clip; that of BT.601 if it has none."""
    red, blue = _LUMA.get(colour.matrix, _LUMA["bt601"])
    return cv2.transform(pixels, np.array([[red, 1 - red - blue, blue]]))


def downscaled_rgb(clip: Clip, t: int, mask: np.ndarray, size: tuple[int, int]) -> tuple[np.ndarray, np.ndarray]:
    """Frame t downscaled to size (w, h), without what is under its mask bool (H, W), True = inpaint.

    Returns the means of the known pixels, float32 (h, w, 3) RGB in [0, 1], and which part of each pixel is known,
    float32 (h, w) in [0, 1]. The planes are downscaled before the conversion, which is much faster than converting all
    pixels to RGB; large planes are subsampled first.
    """
    codes, known_parts = [], []
    shape: tuple[int, ...] = ()
    for plane in clip.planes[: clip.format.colour_planes]:
        if plane.shape[1:] != shape:
            shape = plane.shape[1:]
            step = max(1, min(shape[0] // size[1], shape[1] // size[0]) // _SAMPLES_PER_SIDE)
            known = _known_samples(shape, clip.format, mask)[::step, ::step].astype(np.float32)
            known_parts.append(cv2.resize(known, size, interpolation=cv2.INTER_AREA))
        total = cv2.resize(plane[t, ::step, ::step] * known, size, interpolation=cv2.INTER_AREA)
        codes.append(total / np.maximum(known_parts[-1], np.float32(1e-6)))
    return _merged_rgb(codes, clip), np.minimum.reduce(known_parts)


def small_rgb(clip: Clip, t: int, size: tuple[int, int]) -> np.ndarray:
    """All of frame t, downscaled to size (w, h): float32 (h, w, 3) RGB in [0, 1]."""
    planes = (np.ascontiguousarray(plane[t]) for plane in clip.planes[: clip.format.colour_planes])
    return _merged_rgb([cv2.resize(one, size, interpolation=cv2.INTER_AREA).astype(np.float32) for one in planes], clip)


def small_mask(clip: Clip, mask: np.ndarray, size: tuple[int, int]) -> np.ndarray:
    """bool (h, w): the pixels of `small_rgb` that hold anything of what is under a mask bool (H, W)."""
    hidden = ~_known_samples(clip.planes[clip.format.colour_planes - 1].shape[1:], clip.format, mask)
    return np.asarray(cv2.resize(hidden.astype(np.float32), size, interpolation=cv2.INTER_AREA) > 0)


def _merged_rgb(codes: list[np.ndarray], clip: Clip) -> np.ndarray:
    """float32 (h, w, 3) RGB in [0, 1] of the codes of a clip's colour planes, float32 (h, w) each."""
    merged = cv2.merge(codes * 3 if clip.format.kind == "grey" else codes)
    return np.asarray(np.clip(_to_rgb(merged, clip.format, clip.colour), 0, 1), np.float32)


def block_rgb(clip: Clip, t: int, box: Box, block: int) -> np.ndarray:
    """A crop of frame t in blocks of block x block pixels, float32 (h, w, 3) RGB in [0, 1].

    Planes of full size are averaged; subsampled ones are interpolated at the middle of each block.
    """
    planes, format = [plane[t] for plane in clip.planes[: clip.format.colour_planes]], clip.format
    codes = [
        block_means(plane[box.slices].astype(np.float32), block) for plane in planes if plane.shape == planes[0].shape
    ]
    way = np.array([[block, 0, box.x + (block - 1) / 2], [0, block, box.y + (block - 1) / 2]])
    for axis, shift, centred in _axes(format, clip.colour):
        way[1 - axis, 2] -= centred * ((1 << shift) - 1) / 2
        way[1 - axis] /= 1 << shift
    size, flags = codes[0].shape[::-1], cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    for plane in planes[len(codes) :]:
        codes.append(cv2.warpAffine(plane.astype(np.float32), way, size, None, flags, cv2.BORDER_REPLICATE))
    return np.clip(_to_rgb(cv2.merge(codes * 3 if format.kind == "grey" else codes), format, clip.colour), 0, 1)


def _known_samples(shape: tuple[int, ...], format: PixelFormat, mask: np.ndarray) -> np.ndarray:
    """bool of a plane's shape: the samples that hold nothing of what is under the mask bool (H, W)."""
    if mask.shape == shape:
        return ~mask
    known = np.ones(shape, bool)
    box = bounding_box(mask)
    if box:
        area = _aligned(box, format, mask.shape[1], mask.shape[0])
        leaked = _block_max(_with_chroma_reach(_placed(mask[box.slices], box, area, format), format), format)
        y, x = area.y >> format.chroma_y, area.x >> format.chroma_x
        known[y : y + leaked.shape[0], x : x + leaked.shape[1]] = ~leaked
    return known


def composite_into_planes(
    planes: tuple[np.ndarray, ...],
    format: PixelFormat,
    colour: Colour,
    box: Box,
    pixels: np.ndarray,
    masks: np.ndarray,
    weight: np.ndarray | None = None,
) -> None:
    """Write a crop's pixels into the planes, in place: luma under the masks, and chroma that holds colour from there.

    Chroma samples hold colour from under a mask if their block, or the pixels beside it (`with_reach`), touch the mask.
    Codes stay in the nominal range, unless the colours around a mask do not (`out_of_gamut`).

    planes   writable arrays of whole frames, (T, H, W) or the chroma's size; the alpha plane stays unchanged
    pixels   float32 (T, h, w, 3) RGB in [0, 1] of the crop `box`; those outside the masks only serve as neighbours of
             chroma samples
    masks    bool (T, h, w), True = write
    weight   float32 (T, h, w) in [0, 1], the weight of the new value, 0 for chroma blocks beside the masks. Default: 1
             everywhere
    """

    def composite(t: int) -> None:
        x, y, width, height = cv2.boundingRect(masks[t].view(np.uint8))
        if not width:
            return
        region = (slice(y, y + height), slice(x, x + width))
        region_weight = None if weight is None else weight[t][region]
        target = Box(box.x + x, box.y + y, width, height)
        frame = tuple(plane[t] for plane in planes)
        _composite_frame(frame, format, colour, (box, pixels[t]), (target, masks[t][region]), region_weight)

    in_threads(composite, range(len(masks)))


def samples_under(mask: np.ndarray, format: PixelFormat, box: Box) -> list[np.ndarray]:
    """The samples that `composite_into_planes` writes for a mask bool (H, W): bool (h, w) for each plane of colour.

    box  the part of the frame to give them for, from whole blocks of chroma on; see `PixelFormat.slices`
    """
    inside = mask[box.slices]
    if not (format.chroma_x or format.chroma_y):
        return [inside] * format.colour_planes
    return [inside, *[_block_max(_with_chroma_reach(_placed(inside, box, box, format), format), format)] * 2]


def codes_in(clip: Clip, t: int, box: Box, format: PixelFormat, colour: Colour) -> np.ndarray:
    """A crop of frame t in the codes of another format with full-size chroma, float32 (h, w, 3), not clipped."""
    codes = _codes(tuple(plane[t] for plane in clip.planes), clip.format, clip.colour, box)
    return _from_rgb(_to_rgb(codes, clip.format, clip.colour), format, colour)


def _without_leaks(
    planes: tuple[np.ndarray, ...], format: PixelFormat, box: Box, mask: np.ndarray
) -> tuple[np.ndarray, ...]:
    """One frame's planes with clean chroma around the mask bool (h, w), not empty, of the crop `box`."""
    near = bounding_box(mask)
    assert near is not None
    near = near.expanded(_CLEANED << format.chroma_x, _CLEANED << format.chroma_y, box.width, box.height)
    box, mask = Box(box.x + near.x, box.y + near.y, near.width, near.height), mask[near.slices]
    height, width = planes[0].shape
    area = _aligned(box, format, width, height)
    masked = _placed(mask, box, area, format)
    below, right = masked.shape[0] - area.height, masked.shape[1] - area.width
    luma = cv2.copyMakeBorder(planes[0][area.slices].astype(np.float32), 0, below, 0, right, cv2.BORDER_REPLICATE)
    seen = _of_blocks(np.add, (~masked).astype(np.float32), format)
    means = _of_blocks(np.add, np.where(masked, 0, luma), format) / np.where(seen, seen, np.nan)
    leaked = _block_max(_with_chroma_reach(masked, format), format)
    wanted = cv2.dilate((seen > 0).astype(np.uint8), np.ones((3, 3), np.uint8)) > 0  # shown pixels depend on them
    y, x = area.y >> format.chroma_y, area.x >> format.chroma_x
    region = (slice(y, y + leaked.shape[0]), slice(x, x + leaked.shape[1]))
    cleaned = [plane.copy() for plane in planes[1:3]]
    chroma, covered = [plane[region] for plane in cleaned], _block_max(masked, format)
    found = clean_chroma(chroma, means, leaked, covered, wanted, 2**format.bits - 1)
    for plane, values in zip(cleaned, found):
        plane[region] = values
    return planes[0], *cleaned


def _axes(format: PixelFormat, colour: Colour) -> list[tuple[int, int, bool]]:
    """For each subsampled axis of a plane: axis, log2 of the step, centred siting."""
    centred_columns = colour.full_range and format.chroma_x == format.chroma_y == 1
    axes = [(0, format.chroma_y, True), (1, format.chroma_x, centred_columns)]
    return [axis for axis in axes if axis[1]]


def _codes(planes: tuple[np.ndarray, ...], format: PixelFormat, colour: Colour, box: Box) -> np.ndarray:
    """The crop's code values float32 (h, w, 3), with chroma at full size; grey is repeated three times."""
    colour_planes = planes[: format.colour_planes]
    if format.kind != "yuv":
        channels = [plane[box.slices].astype(np.float32) for plane in colour_planes]
        return cv2.merge(channels * 3 if format.kind == "grey" else channels)
    luma = planes[0][box.slices].astype(np.float32)
    return cv2.merge([luma, *(_full_size(plane, format, colour, box) for plane in planes[1:3])])


def _full_size(plane: np.ndarray, format: PixelFormat, colour: Colour, box: Box) -> np.ndarray:
    """One chroma plane, interpolated to the pixels of a crop."""
    spans = []
    for first, length, shift, size in (
        (box.y, box.height, format.chroma_y, plane.shape[0]),
        (box.x, box.width, format.chroma_x, plane.shape[1]),
    ):
        start = max(0, (first >> shift) - _MARGIN)
        stop = min(size, ((first + length - 1) >> shift) + 1 + _MARGIN)
        spans.append((start, stop, first - (start << shift)))
    (top, bottom, y), (left, right, x) = spans
    values = plane[top:bottom, left:right].astype(np.float32)
    for axis, shift, centred in _axes(format, colour):
        for _ in range(shift):
            values = upsample(values, axis, centred)
    return values[y : y + box.height, x : x + box.width]


def _composite_frame(
    planes: tuple[np.ndarray, ...],
    format: PixelFormat,
    colour: Colour,
    crop: tuple[Box, np.ndarray],
    target: tuple[Box, np.ndarray],
    weight: np.ndarray | None,
) -> None:
    """One frame of `composite_into_planes`: `crop` is (box, pixels), `target` is (box around the mask, mask)."""
    (box, pixels), (mask_box, mask) = crop, target
    height, width = planes[0].shape
    area = _aligned(mask_box.expanded(RING, RING, width, height), format, width, height)
    codes = _codes(planes, format, colour, area)
    shown, placed = _to_rgb(codes, format, colour), _placed(mask, mask_box, area, format)
    rgb = shown.copy()
    _copy_overlap(rgb, area, pixels, box)
    beyond = out_of_gamut(shown, rgb, placed[: area.height, : area.width])
    codes = _from_rgb(rgb if beyond is None else beyond, format, colour)
    inner = (slice(mask_box.y - area.y, None), slice(mask_box.x - area.x, None))
    for index in range(format.colour_planes):
        new = codes[..., index]
        region, region_mask, region_weight = mask_box.slices, mask, weight
        if format.kind == "yuv" and index and (format.chroma_x or format.chroma_y):
            for axis, shift, centred in _axes(format, colour):
                for _ in range(shift):
                    new = downsample(new, axis, centred)
            y, x = area.y >> format.chroma_y, area.x >> format.chroma_x
            region = (slice(y, y + new.shape[0]), slice(x, x + new.shape[1]))
            region_mask = _block_max(_with_chroma_reach(placed, format), format)
            if weight is not None:
                region_weight = _block_max(_placed(np.where(mask, weight, 0), mask_box, area, format), format)
        else:
            new = new[inner][: mask_box.height, : mask_box.width]
        limits = _code_range(format, colour, index) if beyond is None else _widest_range(format, colour)
        _write(planes[index][region], new, region_mask, region_weight, limits)


def _aligned(box: Box, format: PixelFormat, width: int, height: int) -> Box:
    """The box enlarged by the support of the chroma filter and aligned to whole chroma blocks."""
    step_x, step_y = 1 << format.chroma_x, 1 << format.chroma_y
    enlarged = box.expanded(_MARGIN * step_x * (step_x > 1), _MARGIN * step_y * (step_y > 1), width, height)
    left, top = enlarged.x - enlarged.x % step_x, enlarged.y - enlarged.y % step_y
    right = min(width, -(-(enlarged.x + enlarged.width) // step_x) * step_x)
    bottom = min(height, -(-(enlarged.y + enlarged.height) // step_y) * step_y)
    return Box(left, top, right - left, bottom - top)


def _copy_overlap(codes: np.ndarray, area: Box, crop: np.ndarray, box: Box) -> None:
    """Copy the intersection of two rectangles from `crop` (at `box`) to `codes` (at `area`)."""
    left, top = max(area.x, box.x), max(area.y, box.y)
    right = min(area.x + area.width, box.x + box.width)
    bottom = min(area.y + area.height, box.y + box.height)
    source = crop[top - box.y : bottom - box.y, left - box.x : right - box.x]
    codes[top - area.y : bottom - area.y, left - area.x : right - area.x] = source


def _placed(values: np.ndarray, box: Box, area: Box, format: PixelFormat) -> np.ndarray:
    """Values given for `box`, among zeros for all whole chroma blocks of `area`."""
    step_x, step_y = 1 << format.chroma_x, 1 << format.chroma_y
    placed = np.zeros((area.height + -area.height % step_y, area.width + -area.width % step_x), values.dtype)
    y, x = box.y - area.y, box.x - area.x
    placed[y : y + box.height, x : x + box.width] = values
    return placed


def _with_chroma_reach(mask: np.ndarray, format: PixelFormat) -> np.ndarray:
    return with_reach(with_reach(mask, 0, 1 << format.chroma_y), 1, 1 << format.chroma_x)


def _block_max(values: np.ndarray, format: PixelFormat) -> np.ndarray:
    """The largest value in each chroma block."""
    return _of_blocks(np.maximum, values, format)


def _of_blocks(combine: np.ufunc, values: np.ndarray, format: PixelFormat) -> np.ndarray:
    """The values of each chroma block combined to one."""
    step_x, step_y = 1 << format.chroma_x, 1 << format.chroma_y
    rows = reduce(combine, [values[row::step_y] for row in range(step_y)])
    return np.asarray(reduce(combine, [rows[:, column::step_x] for column in range(step_x)]))


def _write(
    plane: np.ndarray, new: np.ndarray, mask: np.ndarray, weight: np.ndarray | None, code_range: tuple[int, int]
) -> None:
    """plane[mask] = new, clipped to the range of codes, blended with the old value by weight, and rounded."""
    values = np.clip(new[mask], *code_range)
    if weight is not None:
        alpha = weight[mask].astype(np.float32)
        values = alpha * values + (1 - alpha) * plane[mask]
    plane[mask] = np.rint(values).astype(plane.dtype)


def _code_range(format: PixelFormat, colour: Colour, index: int) -> tuple[int, int]:
    """The smallest and the largest code of a plane."""
    if colour.full_range or format.kind == "rgb":
        return 0, 2**format.bits - 1
    scale = 2 ** (format.bits - 8)
    return 16 * scale, (240 if index else 235) * scale


def _widest_range(format: PixelFormat, colour: Colour) -> tuple[int, int]:
    """The smallest and the largest code that a picture may have; limited range reserves the ends for timing."""
    reserved = 0 if colour.full_range else 2 ** (format.bits - 8)
    return reserved, 2**format.bits - 1 - reserved


@lru_cache(maxsize=32)
def _transforms(format: PixelFormat, colour: Colour) -> tuple[np.ndarray, np.ndarray]:
    """Affine matrices float64 (3, 4) from codes to RGB and back; the last column is the offset."""
    peak, scale = 2.0**format.bits - 1, 2.0 ** (format.bits - 8)
    if colour.full_range or format.kind == "rgb":
        black, luma_span, chroma_span = 0.0, peak, peak
    else:
        black, luma_span, chroma_span = 16 * scale, 219 * scale, 224 * scale
    matrix = np.eye(3) / luma_span
    offset = np.full(3, black)
    if format.kind == "yuv":
        red, blue = _LUMA[colour.matrix]
        green = 1 - red - blue
        u, v = 2 * (1 - blue), 2 * (1 - red)
        to_rgb = np.array([[1, 0, v], [1, -u * blue / green, -v * red / green], [1, u, 0]])
        matrix = to_rgb @ np.diag([1 / luma_span, 1 / chroma_span, 1 / chroma_span])
        offset[1:] = 128 * scale
    inverse = np.linalg.inv(matrix)
    if format.kind == "grey":  # every RGB value to its luma, three times
        inverse = luma_span * np.tile([0.2126, 0.7152, 0.0722], (3, 1))
    return np.c_[matrix, -matrix @ offset], np.c_[inverse, offset]


def _to_rgb(codes: np.ndarray, format: PixelFormat, colour: Colour) -> np.ndarray:
    return cv2.transform(codes, _transforms(format, colour)[0])


def _from_rgb(pixels: np.ndarray, format: PixelFormat, colour: Colour) -> np.ndarray:
    return cv2.transform(pixels, _transforms(format, colour)[1])
