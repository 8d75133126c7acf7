"""`restore`: the picture under a mark, un-blended, and cleaned by our small network.

Un-blending magnifies noise, and leaves a trace wherever the template errs. The network weighs the `Evidence` of other
frames and of the picture beside the mark against it. It was trained on imposed marks that were estimated as in a run
(`benchmarks/train_restoration.py`).
"""

import numpy as np

from vidinpaint.marks.evidence import CHANNELS, Evidence, FindFlow
from vidinpaint.marks.template import Template
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.morphology import bounding_box
from vidinpaint.numerics.threads import frame_by_frame, in_threads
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
    wanted: slice = slice(None),
) -> tuple[np.ndarray, np.ndarray]:
    """Better pixels, float32 (T, h, w, 3) RGB in [0, 1], and their standard deviation, float32 (T, h, w).

    For the arguments see `Evidence`. Pixels whose deviation is 0 stay as they are; all others get a finite one.
    wanted: the frames that the network cleans; the others lose only the error of the template. Default: all
    Raises WeightsError if the network's file is damaged.
    """
    changed = deviation > 0
    around = bounding_box(np.asarray(changed.any(0)))
    if around is None:
        return unblended.copy(), deviation.copy()
    box = around.expanded(MARGIN, MARGIN, *changed.shape[:0:-1])
    evidence = Evidence(marked, unblended, deviation, template, find_flow)
    network = TiledNetwork(RESTORATION, "our network for restoration", CHANNELS, 4)

    pixels, result = frame_by_frame(_roughly, evidence.frames, deviation)

    def restore_frame(t: int) -> None:
        seen, part = evidence.of_frame(t, box), (t, *box.slices)
        found = network(seen)
        pixels[part] = pixels_where(changed[part], np.clip(seen[..., :3] + found[..., :3], 0, 1), pixels[part])
        result[part] = changed[part] * np.exp(np.minimum(found[..., 3], 0))

    in_threads(restore_frame, [t for t in range(len(changed))[wanted] if changed[t].any()])
    return pixels, result


def _roughly(frames: np.ndarray, deviation: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    return np.clip(frames, 0, 1), np.minimum(deviation, 1)
