"""`read_keys`: where a tracked object is, as a user says it: boxes, masks, or a folder of masks, each of a frame."""

from bisect import bisect_right
from fractions import Fraction
from pathlib import Path

from vidinpaint.core.errors import MaskError, SettingError
from vidinpaint.core.phrases import quoted
from vidinpaint.core.times import parse_time
from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.masks.mask_image import EXTENSIONS, read_mask_image
from vidinpaint.masks.mask_size import MaskSize
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.tracking.resting_ground import resting_ground
from vidinpaint.tracking.track import KeyMask
from vidinpaint.tracking.trackers import Tracker

REMEDY = "Write track:x,y,width,height@TIME or track:mask.png@TIME; several of one object are joined by '+'."
ROUNDING = Fraction(1, 1000)  # second: players show times with three digits


def read_keys(text: str, footage: Footage, tracker: Tracker) -> list[KeyMask]:
    """The keys of one object, joined by "+"; the tracker finds what is in a box.

    Raises MaskError for those that do not fit the clip.
    """
    words = [text] if Path(text).exists() else [word.strip() for word in text.split("+")]
    keys = []
    for word in words:
        keys += _masks_in(Path(word), footage) if Path(word).is_dir() else [_key(word, footage, tracker)]
    return keys


def _key(text: str, footage: Footage, tracker: Tracker) -> KeyMask:
    place, frame = frame_of(text, footage, REMEDY)
    if box := box_in(place, footage, REMEDY):
        return _object_in_box(box, frame, footage, tracker)
    mask = read_mask_image(Path(place), MaskSize(footage.width, footage.height))
    if not mask.any():
        raise MaskError("a mask that marks the object", f"{quoted(place)}, which marks nothing", REMEDY)
    return KeyMask(frame, mask)


def _masks_in(folder: Path, footage: Footage) -> list[KeyMask]:
    """The masks of a folder by the numbers of their frames; frames without a file, or with a black one, are unknown."""
    size, masks = MaskSize(footage.width, footage.height), []
    for path in sorted(folder.iterdir()):
        frame = _numbered_frame(path, footage)
        if frame is not None and path.suffix.lower() in EXTENSIONS:
            masks.append((frame, read_mask_image(path, size)))
    if not any(mask.any() for _, mask in masks):
        remedy = "Name each mask after its frame, counted from 0: 00000.png, 00012.png ..."
        raise MaskError("masks with the numbers of their frames", f"none in {quoted(folder)}", remedy)
    return [KeyMask(frame, mask) for frame, mask in masks if mask.any()]


def _numbered_frame(path: Path, footage: Footage) -> int | None:
    """The frame whose number in the whole clip is the name of a file; None if that is no frame of the footage."""
    frame = int(path.stem) - footage.first if path.stem.isdecimal() else -1
    return frame if 0 <= frame < len(footage) else None


def frame_of(key: str, footage: Footage, remedy: str) -> tuple[str, int]:
    """The box or path of a key, and its frame: at its time, else by the number in the file's name, else the first."""
    place, at, time = key.rpartition("@")
    if not at or Path(key).exists():
        return key, _numbered_frame(Path(key), footage) or 0
    try:
        seconds = parse_time(time)
    except SettingError as error:
        raise MaskError(error.expected, f"{error.actual} in {key!r}", remedy) from None
    frame = bisect_right(footage.times, seconds - footage.begin + ROUNDING) - 1
    end = footage.begin + 2 * footage.times[-1] - footage.times[max(0, len(footage) - 2)]
    if frame < 0 or seconds > end:
        expected = f"a time from {float(footage.begin):.2f} to {float(end):.2f} s, in which frames are searched"
        raise MaskError(expected, repr(key), "Correct the time behind the @.")
    return place, frame


def box_in(place: str, footage: Footage, remedy: str) -> Box | None:
    """What the frame holds of the box x,y,width,height; None for other text. Raises MaskError if that is nothing."""
    words = place.split(",")
    if len(words) != 4 or not all(word.strip().isdecimal() for word in words):
        return None
    x, y, width, height = map(int, words)
    picture = Box(0, 0, footage.width, footage.height)
    inside = Box(x, y, width, height).intersection(picture) if width and height else None
    if inside is None:
        raise MaskError(f"a box inside the frame of {picture.width} x {picture.height}", repr(place), remedy)
    return inside


def _object_in_box(box: Box, frame: int, footage: Footage, tracker: Tracker) -> KeyMask:
    mask = tracker.object_in_box(footage.rgb(frame, frame + 1)[0], box)
    found = bounding_box(mask)
    assert found is not None
    if tracker.takes_ground:
        mask &= ~resting_ground(footage, frame, box, mask)
    return KeyMask(frame, mask, min(1.0, found.area / box.area))
