"""`correct_flow`: a small network mends flow that was completed under masks.

Each rule of completion is right somewhere: a plane on the ground, an edge beside a thing that moves, a smooth field on
one that bends. The network weighs such `alternatives` block by block, so it can add no motion where they all agree. It
was trained on masks imposed on clips (`benchmarks/train_motion.py`). After Zhang, Fu, Liu 2022, Flow-Guided Transformer
for Video Inpainting, section 3.3, whose network also begins with an interpolated flow.
"""

from collections.abc import Sequence

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.flow.alternatives import COUNT, Field, alternatives, fields_of
from vidinpaint.flow.inertia import BLOCK, add_in_blocks
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.resampling import warped
from vidinpaint.numerics.threads import in_threads
from vidinpaint.weights.catalogue import Weights
from vidinpaint.weights.tiled_network import TiledNetwork

MOTION = Weights("motion", "motion", "motion.onnx", "our small network: corrects the flow under masks", bundled=True)
CHANNELS = 3 * COUNT + 4
LEAST = 0.01  # pixels: a difference that is as good as none
OCCLUSION = 2.0  # pixels: if the two directions differ by more, they follow different things, and stay apart
MARGIN = 8  # blocks around what is hidden that the network sees


def correct_flow(
    forward: np.ndarray, backward: np.ndarray, frames: np.ndarray, masks: np.ndarray, still: np.ndarray
) -> None:
    """Improve flow, both float32 (T - 1, H, W, 2) as in `FlowPair`, in place, where one of its ends is hidden.

    frames  float32 (T, H, W, 3) RGB in [0, 1]; what they show under the masks plays no part
    masks   bool (T, H, W), True = unknown
    still   bool (T - 1,): pairs between which nothing moves; their flow stays
    Raises WeightsError if the network's file is damaged.
    """
    pairs = np.flatnonzero(~still).tolist()
    fields = fields_of(forward, backward, frames, masks, pairs)
    network = TiledNetwork(MOTION, "our network 'motion'", CHANNELS, COUNT + 2)

    def correct(pair: int) -> None:
        """The network sees each direction in turn, and the other one follows: both gain only a tenth more."""
        way, number = (1, len(pairs) - 1 - pair) if pair % 2 else (0, pair)
        field, back = fields[way][number], fields[1 - way][-1 - number]
        if box := _box_to_correct(field):
            given, change = network_input(fields[way], fields[1 - way], number, box), np.zeros_like(field.own)
            change[box.slices] = _weighed(given, network(given), field.hidden[box.slices])
            add_in_blocks((forward, backward)[way][pairs[pair]], change)
            add_in_blocks((backward, forward)[way][pairs[pair]], _following(back, field.velocity, change))

    in_threads(correct, range(len(pairs)))


def _box_to_correct(field: Field) -> Box | None:
    """What is hidden, with its surroundings; None if that is nothing or everything, or moves as one plane."""
    box = bounding_box(field.hidden > 0)
    box = box and box.expanded(MARGIN, MARGIN, *field.start.shape[::-1])
    return box if box and field.hidden.min() < 1 and lengths(field.own[box.slices]).mean() > LEAST else None


def network_input(fields: Sequence[Field], opposite: Sequence[Field], number: int, box: Box) -> np.ndarray:
    """float32 (h, w, CHANNELS), for the arguments of `alternatives`.

    Their x and y over the cube of their sizes, and these sizes, which are fourth roots: a hundredth of a pixel matters
    as well as ten. Then the depths of both ends, the speed and the texture.
    """
    field = Field(*(each[box.slices] for each in fields[number]))
    x, y = np.stack([np.moveaxis(one, 2, 0) for one in alternatives(fields, opposite, number, box)], 1).copy()
    length = np.sqrt(x * x + y * y + LEAST**2)
    size = np.sqrt(np.sqrt(length))
    speed, texture = np.hypot(*np.moveaxis(field.velocity, 2, 0)), field.texture[..., 0] + field.texture[..., 2]
    more = np.log1p([field.start, field.end, speed, np.sqrt(texture)]) / 2
    return np.moveaxis(np.concatenate([x * size / length, y * size / length, size, more]), 0, 2)


def _weighed(given: np.ndarray, weights: np.ndarray, hidden: np.ndarray) -> np.ndarray:
    """float32 (h, w, 2): the sum of the alternatives; the last two weights are a free change, in their mean size."""
    (x, y, size), weights = np.split(np.moveaxis(given, 2, 0)[: 3 * COUNT], 3), np.moveaxis(weights, 2, 0).copy()
    vectors = np.array([x, y]) * (size * size * size)
    change = (vectors * weights[:COUNT]).sum(1) + weights[COUNT:] * np.abs(vectors).mean(1).sum(0)
    return cv2.merge(list(hidden * change))


def _following(back: Field, velocity: np.ndarray, change: np.ndarray) -> np.ndarray:
    """The change with which a field leads back from where a changed velocity leads; all float32 (h, w, 2).

    Only where the two agree before the change, or after it.
    """
    before, after = (back.velocity + warped(one, back.velocity / BLOCK) for one in (velocity, velocity + change))
    apart = np.minimum(lengths(before), lengths(after))
    return np.asarray(-after * (back.hidden / (1 + np.square(apart / OCCLUSION)))[..., None])
