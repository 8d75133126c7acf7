"""`Sam2`: SAM 2 finds and follows an object; its weights are a folder that the user has chosen.

Source: Ravi et al. 2024, SAM 2: Segment Anything in Images and Videos. Run by the package transformers.
It is shown only the surroundings of the object: in a whole picture, a far person would have a few pixels.
"""

from collections.abc import Iterator, Sequence

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.detection import packed, unpacked
from vidinpaint.detection.footage import Footage
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.tracking.object_in_box import filled_ellipse
from vidinpaint.tracking.pictures import Pictures, cut_out
from vidinpaint.tracking.track import KeyMask
from vidinpaint.weights.catalogue import Weights, find
from vidinpaint.weights.running import device_named, require_installed

SAM2 = "sam2"
PAGE = "https://huggingface.co/facebook/sam2.1-hiera-"
SAM2_WEIGHTS = tuple(
    Weights(f"sam2_{size.replace('-', '_')}", SAM2, f"sam2.1-hiera-{size}/",
            f"Ravi 2024 (SAM 2.1, {size.replace('-', ' ')}), follows objects: a folder; needs the extra sam",
            f"{PAGE}{size}", "Apache-2.0")
    for size in ("tiny", "small", "base-plus", "large")
)  # fmt: skip

NEAREST = 4  # key masks that are looked at in a frame: a folder may hold hundreds
MARGIN, LEAST_MARGIN = 0.4, 0.04  # around the object, relative to its longer side and to that of the picture
WIDENING = 1.5  # of the margin in each frame in which the object is lost
SHRINKING = 0.9  # of the margin from one frame to the next, at most: what is partly hidden will be as large again


class Sam2:
    """See `vidinpaint.tracking.trackers.Tracker`."""

    takes_ground = False

    def __init__(self, weights: str, device: str) -> None:
        """weights: "sam2" for the first that is found, the name of some, or a folder or a file in it.

        Raises WeightsError if the package or the weights are missing or damaged.
        """
        require_installed("sam", "torch", "torchvision", "safetensors", "transformers")
        path = find(SAM2, "" if weights == SAM2 else weights, SAM2_WEIGHTS)
        from vidinpaint.tracking.sam2_memory import loaded_model

        self._model = loaded_model(path.parent if path.is_file() else path, device_named(device))

    def object_in_box(self, picture: np.ndarray, box: Box) -> np.ndarray:
        """See `Tracker`. Where nothing is found, the ellipse that fills the box."""
        from vidinpaint.tracking.sam2_memory import Sam2Memory

        shape = picture.shape[:2]
        region = _around(box, _margin(box), shape)
        mask = _placed(Sam2Memory(self._model).in_box(picture[region.slices], box.within(region)), region, shape)
        if not mask.any():
            mask[box.slices] = filled_ellipse(box)
        return mask

    def track(self, footage: Footage, keys: Sequence[KeyMask]) -> Iterator[tuple[int, np.ndarray]]:
        """See `Tracker`. From the first key backwards, then from it forwards; keys on both sides of a frame count."""
        pictures = Pictures(footage)
        for start, stop in footage.shots:
            inside = sorted((key for key in keys if start <= key.frame < stop), key=lambda key: key.frame)
            if inside:
                before = range(inside[0].frame - 1, start - 1, -1)
                earlier = [packed(mask) for _, mask in self._follow(footage, pictures, inside, before)]
                yield from zip(before[::-1], map(unpacked, reversed(earlier)))
                yield from self._follow(footage, pictures, inside, range(inside[0].frame, stop))
            else:
                footage.progress(stop - start)

    def _follow(
        self, footage: Footage, pictures: Pictures, keys: Sequence[KeyMask], frames: range
    ) -> Iterator[tuple[int, np.ndarray]]:
        """The masks of consecutive frames in one direction."""
        from vidinpaint.tracking.sam2_memory import Sam2Memory

        memory, shape = Sam2Memory(self._model), (footage.height, footage.width)
        exact = {key.frame: key.mask for key in keys}
        mask, box, margin = keys[0].mask, _box_of(keys[0].mask), 0.0
        for frame in frames:
            nearest = sorted(exact, key=lambda key: abs(key - frame))[:NEAREST]
            memory.keep_keys(nearest)
            for key in nearest:
                if not memory.knows(key):
                    region = _around(known := _box_of(exact[key]), _margin(known), shape)
                    memory.learn(key, cut_out(pictures[key], region, shape), exact[key][region.slices])
            if seen := bounding_box(mask):
                box, margin = seen, max(_margin(seen), SHRINKING * margin)
            else:
                margin = min(WIDENING * margin, max(shape))
            if frame in exact:
                mask = exact[frame]
            else:
                region = _around(box, margin, shape)
                found = memory.follow(frame, cut_out(pictures[frame], region, shape), backwards=frames.step < 0)
                mask = _placed(found, region, shape)
            yield frame, mask
            footage.progress(1)


def _box_of(mask: np.ndarray) -> Box:
    box = bounding_box(mask)
    assert box  # keys are not empty
    return box


def _margin(box: Box) -> float:
    return MARGIN * max(box.width, box.height)


def _around(box: Box, margin: float, shape: tuple[int, ...]) -> Box:
    pixels = round(max(margin, LEAST_MARGIN * max(shape)))
    return box.expanded(pixels, pixels, shape[1], shape[0])


def _placed(found: np.ndarray, region: Box, shape: tuple[int, ...]) -> np.ndarray:
    """bool (H, W), of what `Sam2Memory.follow` returns for a region."""
    mask = np.zeros(shape, bool)
    mask[region.slices] = cv2.resize(found, (region.width, region.height)) > 0
    return mask
