"""`track`: from the masks of one or several key frames to those of all frames around them, in all shots."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.footage import Footage
from vidinpaint.tracking.follower import Follower
from vidinpaint.tracking.look_alikes import LookAlikes
from vidinpaint.tracking.mask_network import MaskNetwork
from vidinpaint.tracking.picture_features import PictureFeatures
from vidinpaint.tracking.pictures import Pictures
from vidinpaint.tracking.recogniser import Recogniser
from vidinpaint.tracking.view import View, area, on_grid, reduced_mask, regions, surroundings

STEP = 12  # frames of a shot without a key of which one is looked at
HIDDEN = 0.3  # area relative to that in the next frame, up to which the object was lost, or most of it hidden
PART, LEAST_PART = 0.6, 0.005  # of its picture: what is looked at together, and the smallest object that is found


@dataclass(frozen=True, eq=False)
class KeyMask:
    """The object in one frame of the footage.

    mask    bool (H, W), True = object, of the size of the footage, not empty
    filled  the part of the user's box that the object reaches over, 0 to 1. Default: 1, there was no box
    """

    frame: int
    mask: np.ndarray
    filled: float = 1.0


def track(footage: Footage, keys: Sequence[KeyMask]) -> Iterator[tuple[int, np.ndarray]]:
    """(frame, bool (H, W)) of each frame of the shots that show the object, in order; empty where it is lost.

    keys   of one object, at least one, each of another frame. Their masks are returned as they are. Between two of
           them, what was followed from both sides is mixed by their distance. In shots without a key, the object is
           searched for
    """
    network, pictures = PictureFeatures(), Pictures(footage)
    of_shot = {shot: [key for key in keys if shot[0] <= key.frame < shot[1]] for shot in footage.shots}
    known = {shot: _recogniser(network, pictures, inside) for shot, inside in of_shot.items() if inside}
    for shot, inside in of_shot.items():
        nearest = min(known, key=lambda other: abs(other[0] - shot[0]))
        inside = inside or _found_in(footage, pictures, known[nearest], *shot)
        if inside:
            inside = sorted(inside, key=lambda key: key.frame)
            yield from _track_shot(footage, pictures, known[nearest], inside, *shot)
        else:
            footage.progress(shot[1] - shot[0])


def _found_in(footage: Footage, pictures: Pictures, recogniser: Recogniser, start: int, stop: int) -> list[KeyMask]:
    """The object where it is most like itself in some frames of a shot; empty if it is not seen."""
    best, found = -1.0, []
    for frame in range(start + min(STEP, stop - start) // 2, stop, STEP):
        view = View(pictures[frame])
        height, width = view.grey.shape
        places = regions(view, Box(0, 0, round(PART * width), round(PART * height)))
        similarity, mask = recogniser.search(view, places, LEAST_PART * view.grey.size)
        if similarity > best:
            best, found = similarity, [KeyMask(frame, _enlarged(mask, (footage.width, footage.height)))]
    return found


def _track_shot(
    footage: Footage, pictures: Pictures, recogniser: Recogniser, keys: Sequence[KeyMask], start: int, stop: int
) -> Iterator[tuple[int, np.ndarray]]:
    size = footage.width, footage.height
    exact = {key.frame: key.mask for key in keys}
    found: dict[int, bytes] = {}  # compressed: a long shot has many
    twice = footage.for_step(0.5)  # between two keys
    for number, key in enumerate(keys):
        before = keys[number - 1].frame if number else start - 1
        after = keys[number + 1].frame if number + 1 < len(keys) else stop
        earlier = _followed(twice if number else footage, pictures, recogniser, key, range(key.frame - 1, before, -1))
        if number:  # these frames were followed from the key before, too
            for frame, probable in earlier.items():
                share = np.float32((frame - before) / (key.frame - before))
                earlier[frame] = _packed(share * _unpacked(probable) + (1 - share) * _unpacked(found[frame]))
        found |= earlier
        found |= _followed(twice if after < stop else footage, pictures, recogniser, key, range(key.frame + 1, after))
    for frame in range(start, stop):
        yield frame, exact[frame] if frame in exact else _enlarged(_unpacked(found[frame]), size)


def _followed(
    footage: Footage, pictures: Pictures, recogniser: Recogniser, key: KeyMask, frames: range
) -> dict[int, bytes]:
    """The packed masks of consecutive frames beside a key, in either direction."""
    if not frames:
        return {}
    network, step = MaskNetwork(), frames.step
    key_mask = reduced_mask(key.mask, pictures.size[::-1])
    follower, areas = Follower(recogniser, network, pictures[key.frame], key_mask), {}
    found: dict[int, bytes] = {}

    def way_back(frame: int, mask: np.ndarray) -> Iterator[tuple[int, np.ndarray]]:
        returning = Follower(recogniser, network, pictures[frame], mask)
        return returning.way(pictures, range(frame - step, key.frame - step, -step))

    look_alikes = LookAlikes(key.frame, lambda t: key_mask if t == key.frame else _unpacked(found[t]), way_back)
    for frame in frames:
        probable = follower.step(pictures[frame], partial(look_alikes.is_one, frame))
        found[frame], areas[frame] = _packed(probable), area(probable)
        hidden = HIDDEN * areas[frame]
        if areas.get(frame - step, np.inf) < hidden:  # it may have come back, or from behind something, some frames ago
            for before, earlier in way_back(frame, probable):
                if areas.get(before, np.inf) >= min(hidden, area(earlier)):
                    break
                found[before], areas[before] = _packed(earlier), area(earlier)
        footage.progress(1)
    return found


def _recogniser(network: PictureFeatures, pictures: Pictures, keys: Sequence[KeyMask]) -> Recogniser:
    """One that knows the object from these keys."""
    examples = []
    for key in keys:
        view = View(pictures[key.frame])
        mask = reduced_mask(key.mask, view.grey.shape)
        region = surroundings(mask > 0.5)
        assert region is not None
        examples.append((view.features(network, region), on_grid(mask[region.slices])))
    return Recogniser(network, examples)


def _enlarged(probable: np.ndarray, size: tuple[int, int]) -> np.ndarray:
    return np.asarray(cv2.resize(probable, size, interpolation=cv2.INTER_LINEAR) > 0.5)


def _packed(probable: np.ndarray) -> bytes:
    codes = np.rint(probable * 255).astype(np.uint8)
    return cv2.imencode(".png", codes, [cv2.IMWRITE_PNG_COMPRESSION, 1])[1].tobytes()


def _unpacked(data: bytes) -> np.ndarray:
    codes = cv2.imdecode(np.frombuffer(data, np.uint8), cv2.IMREAD_GRAYSCALE)
    return np.asarray(codes, np.float32) / np.float32(255)
