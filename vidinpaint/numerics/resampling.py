"""Whole pictures on another grid: shrunk to a longest side or to blocks, or warped along the optical flow."""

import cv2
import numpy as np


def shrunk(picture: np.ndarray, longest: int) -> np.ndarray:
    """A picture (H, W) or (H, W, C) whose longer side has at most `longest` pixels; never enlarged."""
    height, width = picture.shape[:2]
    scale = min(1.0, longest / max(height, width))
    size = max(1, round(width * scale)), max(1, round(height * scale))
    return np.asarray(cv2.resize(picture, size, interpolation=cv2.INTER_AREA))


def as_square(picture: np.ndarray, side: int) -> np.ndarray:
    """A picture (h, w) or (h, w, C), stretched to side x side pixels; smoothly, also where it is enlarged."""
    height, width = picture.shape[:2]
    reduced = cv2.resize(picture, (min(width, side), min(height, side)), interpolation=cv2.INTER_AREA)
    return np.asarray(cv2.resize(reduced, (side, side)))


def block_means(picture: np.ndarray, side: int) -> np.ndarray:
    """The means of a picture (H, W) or (H, W, C) in blocks of side x side; the edge is repeated to complete them."""
    height, width = picture.shape[:2]
    if height % side or width % side:
        picture = cv2.copyMakeBorder(picture, 0, -height % side, 0, -width % side, cv2.BORDER_REPLICATE)
    size = (picture.shape[1] // side, picture.shape[0] // side)
    return np.asarray(cv2.resize(picture, size, interpolation=cv2.INTER_AREA))


def block_any(masks: np.ndarray, side: int) -> np.ndarray:
    """bool (T, h, w): the blocks of side x side pixels in which masks bool (T, H, W) mark anything."""
    if side == 1:
        return masks
    return np.stack([block_means(mask.view(np.uint8) * np.uint8(255), side) > 0 for mask in masks])


def repeated(blocks: np.ndarray, side: int, height: int | None = None, width: int | None = None) -> np.ndarray:
    """Values (..., h, w) for each pixel of their blocks, up to a height and a width. Default: of all whole blocks."""
    if side == 1:
        return blocks
    return np.ascontiguousarray(blocks.repeat(side, -1).repeat(side, -2)[..., :height, :width])


def repeated_in(blocks: np.ndarray, side: int, region: tuple[slice, slice]) -> np.ndarray:
    """As `repeated`, of values (h, w), but only for some rows and columns of pixels."""
    if side == 1:
        return blocks[region]
    rows, columns = (np.arange(part.start, part.stop) // side for part in region)
    return blocks.take(rows, 0).take(columns, 1)


def enlarged(picture: np.ndarray, side: int) -> np.ndarray:
    """A picture float32 (h, w) or (h, w, C) of blocks with side x side pixels for each; cubic."""
    return np.asarray(cv2.resize(picture, None, fx=side, fy=side, interpolation=cv2.INTER_CUBIC))


def shifted(
    image: np.ndarray, corner: np.ndarray, size: tuple[int, ...], border: int = cv2.BORDER_CONSTANT, value: int = 0
) -> np.ndarray:
    """The part of an image that begins at a corner (x, y), of the size (w, h); bilinear, but a bool mask stays one.

    border, value  what lies outside of the image, for OpenCV. Default: 0
    """
    if image.dtype == bool:
        return shifted(image.view(np.uint8), np.rint(corner), size, border, value) > 0
    move = np.array([[1, 0, corner[0]], [0, 1, corner[1]]], np.float32)
    flags = cv2.INTER_LINEAR | cv2.WARP_INVERSE_MAP
    return np.asarray(cv2.warpAffine(image, move, size, flags=flags, borderMode=border, borderValue=(value,) * 3))


def warped(picture: np.ndarray, flow: np.ndarray, border: int = cv2.BORDER_REPLICATE) -> np.ndarray:
    """What a picture float32 (H, W) or (H, W, C) shows where flow float32 (H, W, 2) leads from each pixel; bilinear.

    border   what lies outside of the picture, for OpenCV. Default: its edge, repeated
    """
    relative = cv2.INTER_LINEAR | cv2.WARP_RELATIVE_MAP
    return np.asarray(cv2.remap(picture, flow, None, relative, borderMode=border))  # type: ignore[call-overload]


def resized_flow(flow: np.ndarray, shape: tuple[int, ...], out: np.ndarray | None = None) -> np.ndarray:
    """The flow float32 (h, w, 2) for pictures of another height and width; written into `out`, if given."""
    factors = np.diag([shape[1] / flow.shape[1], shape[0] / flow.shape[0]])
    return np.asarray(cv2.resize(cv2.transform(flow, factors), (shape[1], shape[0]), out))
