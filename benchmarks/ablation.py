"""What each step of the object removal contributes: the whole pipeline, and the pipeline without one of its steps.

    python benchmarks/ablation.py [--shared ../shared] [--clips tennis,reef] [--masks moving,blob] [--frames 24]

For every case: PSNR in dB and deep feature distance over the masks. Writes benchmarks/results/ablation.json after every
case and prints a Markdown table of the means, and of how many cases each step makes better or worse.
"""

import argparse
import json
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

import numpy as np
from cases import clip_paths, load_clip, masks_of, shared_folder
from tqdm import tqdm

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance
from vidinpaint.inpainters.exemplar.voting import relax

RESULTS = Path(__file__).parent / "results"
CLIPS = "tennis,schoolgirls,cups,running_car,reef,street_static,kite_surf,coast_drone"


class Step(NamedTuple):
    """How to leave a step out: settings, or a function by its path and what is called instead."""

    settings: Sequence[str] = ()
    function: str = ""
    instead: Callable[..., Any] = lambda *_, **__: None


STEPS: dict[str, Step] = {
    "nothing": Step(),
    "flow that leaves out the masks (OpenCV's DIS instead)": Step(("flow.method=dis",)),
    "flow at full size around small masks": Step(("flow.masked_dis.full_size=0",)),
    "places at rest": Step(function="vidinpaint.stages.resting.propagate_at_rest"),
    "choice between two motions under the mask": Step(
        function="vidinpaint.stages.flow.follows_background", instead=lambda *_: False
    ),
    "a second pass where flow is inconsistent": Step(("flow.passes=1",)),
    "closing seams between sources": Step(  # colours are held so firmly that nothing bends them
        function="vidinpaint.propagation.seams._screening", instead=lambda _, values: np.full_like(values, 1e6)
    ),
    "reference frames": Step(("reference_frames.count=1",)),
    "patches (smooth synthesis instead)": Step(("inpaint.method=harmonic", "reference_frames.method=harmonic")),
    "lines that lead the patches": Step(("inpaint.patchmatch.lines=false", "reference_frames.patchmatch.lines=false")),
    "edges that take up the errors of patches": Step(
        function="vidinpaint.inpainters.exemplar.patchmatch.relax_up_to_edges", instead=relax
    ),
    "periodic patterns": Step(("inpaint.patchmatch.repeats=false", "reference_frames.patchmatch.repeats=false")),
    "curation": Step(("inpaint.curation=false", "reference_frames.curation=false")),
    "reducing flicker": Step(("flicker.on=false",)),
    "the fringe around the mask": Step(("crop_mask.fringe=false",)),
    "exposure": Step(("exposure.on=false",)),
    "grain": Step(("finish.grain=0",)),
}
EVERY = 3  # frames from one that is measured to the next
MIN_CHANGE = 0.1  # dB; smaller ones count as none


def measure(step: Step, frames: np.ndarray, masks: np.ndarray) -> tuple[float, float]:
    """PSNR in dB and deep feature distance over the masks, without a step."""
    with ExitStack() as stack:
        if step.function:
            stack.enter_context(patch(step.function, step.instead))
        result = vidinpaint.inpaint(frames, masks, settings=["check.retries=false", *step.settings])
    metrics = evaluate(result[::EVERY], frames[::EVERY], masks[::EVERY], [DeepFeatureDistance()])
    return round(metrics.psnr_masked or 0.0, 2), round(metrics.deep_feature_distance or 0.0, 4)


def table(rows: list[dict[str, Any]]) -> str:
    lines = ["| without | PSNR, dB | feature distance | better with it | worse with it |", "|---|---|---|---|---|"]
    for name in STEPS:
        values = np.array([row[name] for row in rows])
        gain = np.array([row["nothing"][0] for row in rows]) - values[:, 0]
        better, worse = int((gain > MIN_CHANGE).sum()), int((gain < -MIN_CHANGE).sum())
        lines.append(f"| {name} | {values[:, 0].mean():.2f} | {values[:, 1].mean():.3f} | {better} | {worse} |")
    return "\n".join(lines)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default=CLIPS)
    parser.add_argument("--masks", default="moving,blob")
    parser.add_argument("--frames", type=int, default=24)
    options = parser.parse_args()
    shared = shared_folder(options.shared)
    paths = clip_paths(shared)
    rows: list[dict[str, Any]] = []
    for clip in tqdm(options.clips.split(","), unit="clip"):
        frames = load_clip(paths[clip], options.frames)
        for kind in options.masks.split(","):
            masks = masks_of(kind, shared / "data" / "clips", len(frames))
            found = {name: measure(step, frames, masks) for name, step in STEPS.items()}
            rows.append({"clip": clip, "masks": kind, **found})
            (RESULTS / "ablation.json").write_text(json.dumps(rows, indent=1) + "\n")
    print(table(rows))


if __name__ == "__main__":
    main()
