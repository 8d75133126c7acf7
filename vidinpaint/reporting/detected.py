"""What was found in a clip, for people and for programs: a list, and a contact sheet that shows each mask."""

from collections.abc import Callable, Sequence
from fractions import Fraction
from typing import Any

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import Detection
from vidinpaint.marks.placed import Marks, PlacedMark
from vidinpaint.reporting.contact_sheet import MARK, Tile, rgb8
from vidinpaint.reporting.mark_pictures import mark_pictures
from vidinpaint.tracking.detections import PART_OF_BOX
from vidinpaint.video.info import VideoInfo

MAX_TILES = 60  # of a contact sheet; the list has all
MARGIN = 24  # pixels around a mask that a tile shows
MOMENTS = 12  # of an object that moves, of which tiles are shown


def detection_list(found: Sequence[Detection], times: Sequence[Fraction], width: int, height: int) -> dict[str, Any]:
    """The list as values of JSON: what, where, when, how sure.

    times          seconds at which a player shows each frame, and at which the last one ends: one more than frames
    width, height  of the clip in pixels, as players show it
    """
    return {
        "width": width,
        "height": height,
        "frames": len(times) - 1,
        "detections": [_entry(detection, times) for detection in found],
    }


def detection_lines(found: Sequence[Detection], times: Sequence[Fraction]) -> list[str]:
    """One line of text for each detection."""
    lines = []
    for one in found:
        box, start, stop = one.box, float(times[one.start]), float(times[one.stop])
        text = f"  {one.text!r}" if one.text else ""
        place = f"{box.x},{box.y},{box.width},{box.height}"
        if one.kind == "object":
            lost = f"  lost from {stop:.2f} s" if one.stop < len(times) - 1 else ""
            part = "  perhaps only a part of it: look at the masks" if one.confidence < PART_OF_BOX else ""
            again = f"  found again at {start:.2f} s" if one.again else ""
            lines.append(f"object  {start:.2f} to {stop:.2f} s  {place} at first{again}{lost}{part}")
        else:
            lines.append(f"{one.kind}  {start:.2f} to {stop:.2f} s  {place}  confidence {one.confidence:.2f}{text}")
    return lines


def detection_tiles(
    found: Sequence[Detection], read: Callable[[int, int], np.ndarray], marks: Marks, info: VideoInfo
) -> list[Tile]:
    """Tiles for a contact sheet: the surroundings of each mask in its middle frame, as they are and with the mask.

    read   read(start, stop): uint8 (stop - start, H, W, 3) RGB
    marks  those of the clip that `info` describes; the pictures of each follow the tiles of its mask
    """
    tiles = []
    for one in found[:MAX_TILES]:
        if one.kind == "object" and one.shapes:
            tiles += _moments(one, read)
            continue
        frame = one.middle
        image = read(frame, frame + 1)[0]
        height, width = image.shape[:2]
        (x, y), mask = one.corner(frame), one.shape(frame)
        left, top = max(0, x - MARGIN), max(0, y - MARGIN)
        right, bottom = min(width, x + mask.shape[1] + MARGIN), min(height, y + mask.shape[0] + MARGIN)
        if left >= right or top >= bottom:
            continue  # it has moved out of the frame
        region = Box(left, top, right - left, bottom - top)
        part = image[region.slices].copy()
        tiles.append(Tile(f"{one.kind}, frames {one.start} to {one.stop - 1}", part))
        tiles.append(Tile(f"mask, confidence {one.confidence:.2f}", _tinted(part, mask, (x - left, y - top))))
        if one.kind == "mark":
            tiles += _estimate(one, marks.in_frames(frame, frame + 1), info) or [_not_estimated(mask)]
    return tiles


def _estimate(one: Detection, marks: Sequence[PlacedMark], info: VideoInfo) -> list[Tile]:
    """The pictures of the half-transparent marks in the mask of a detection."""
    tiles = []
    for mark in marks:
        if mark.confidence and one.box.overlaps(info.turn.box(mark.box, info.width, info.height)):
            values = {"opacity": f" {mark.opacity:.2f}", "confidence": f" {mark.confidence:.2f} in the opacity"}
            pictures = mark_pictures(mark, info.turn)
            tiles += [Tile(name + values.get(name, " over grey"), picture) for name, picture in pictures.items()]
    return tiles


def _not_estimated(mask: np.ndarray) -> Tile:
    return Tile("opaque, or of unknown opacity: inpainted", rgb8(mask.astype(np.float32)))


def _moments(one: Detection, read: Callable[[int, int], np.ndarray]) -> list[Tile]:
    """Whole frames with the mask of something that moves, evenly over its time."""
    frames = np.unique(np.linspace(one.start, one.stop - 1, MOMENTS).astype(int)).tolist()
    return [
        Tile(f"frame {frame}", _tinted(read(frame, frame + 1)[0], one.shape(frame), one.corner(frame)))
        for frame in frames
    ]


def _entry(one: Detection, times: Sequence[Fraction]) -> dict[str, Any]:
    return {
        "kind": one.kind,
        "text": one.text,
        "confidence": round(one.confidence, 3),
        "start": one.start,
        "stop": one.stop,
        "start_seconds": round(float(times[one.start]), 3),
        "stop_seconds": round(float(times[one.stop]), 3),
        "box": [one.box.x, one.box.y, one.box.width, one.box.height],
        "path": [list(corner) for corner in one.path],
        "mask_pixels": int(one.mask.sum()),
    }


def _tinted(part: np.ndarray, mask: np.ndarray, corner: tuple[int, int]) -> np.ndarray:
    """A part of the frame with a mask tinted; corner (x, y): of the mask in it, may be negative."""
    shown, (x, y) = rgb8(part).copy(), corner
    top, left = max(0, y), max(0, x)
    region = shown[top : y + mask.shape[0], left : x + mask.shape[1]]
    inside = mask[top - y :, left - x :][: region.shape[0], : region.shape[1]]
    region[inside] = region[inside] // 2 + np.array(MARK, np.uint8) // 2
    return shown
