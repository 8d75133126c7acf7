"""`restore`: the picture under a mark, un-blended, and cleaned by our small network.

Un-blending magnifies noise, and leaves a trace wherever the template errs. The network weighs the `Evidence` of other
frames and of the picture beside the mark against it. It was trained on imposed marks that were estimated as in a run
(`benchmarks/train_restoration.py`).
"""

from functools import partial

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.evidence import CHANNELS, Evidence, FindFlow
from vidinpaint.marks.template import Template
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.threads import frame_by_frame, in_threads
from vidinpaint.numerics.tight_boxes import tight_boxes
from vidinpaint.weights.catalogue import Weights
from vidinpaint.weights.tiled_network import TiledNetwork

RESTORATION = Weights(
    "restoration", "restoration", "restoration.onnx", "our small network: the picture under a mark", bundled=True
)
MARGIN = 4  # pixels around the mark that the network sees


def restore(
    marked: np.ndarray,
    unblended: np.ndarray,
    deviation: np.ndarray,
    template: Template,
    find_flow: FindFlow | None,
    wanted: np.ndarray | bool = True,
) -> tuple[np.ndarray, np.ndarray]:
    """Better pixels, float32 (T, h, w, 3) RGB in [0, 1], and their standard deviation, float32 (T, h, w).

    For the arguments see `Evidence`. Pixels whose deviation is 0 stay as they are; all others get a finite one.
    wanted  bool (T, h, w): those that the network cleans; the others lose only the error of the template. Default: all
    Raises WeightsError if the network's file is damaged.
    """
    changed = deviation > 0
    if not changed.any():
        return unblended.copy(), deviation.copy()
    evidence, cleaned = Evidence(marked, unblended, deviation, template, find_flow), changed & wanted
    network = TiledNetwork(RESTORATION, "our network for restoration", CHANNELS, 4)
    pixels, result = frame_by_frame(_roughly, evidence.frames, deviation)

    def clean(box: Box, t: int) -> None:
        around = box.expanded(MARGIN, MARGIN, *changed.shape[:0:-1])
        seen, inside, part = evidence.of_frame(t, around), box.within(around).slices, (t, *box.slices)
        found = network(seen)[inside]
        pixels[part] = pixels_where(cleaned[part], np.clip(seen[inside][..., :3] + found[..., :3], 0, 1), pixels[part])
        np.copyto(result[part], np.exp(np.minimum(found[..., 3], 0)), where=cleaned[part])

    for box in tight_boxes(np.asarray(cleaned.any(0)), MARGIN):
        in_threads(partial(clean, box), np.flatnonzero(cleaned[:, *box.slices].any((1, 2))).tolist())
    return pixels, result


def _roughly(frames: np.ndarray, deviation: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    return np.clip(frames, 0, 1), np.minimum(deviation, 1)
