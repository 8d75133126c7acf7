"""What each step of the object removal contributes: the whole pipeline, and the pipeline without one of its steps.

    python benchmarks/ablation.py [--shared ../shared] [--clips tennis,reef]

Every step is measured with the kind of mask that it is for: one that moves, a blob, a logo or a box that stay, or
that of a real object over the clip (`objects.py`). For every case: PSNR in dB and deep feature distance over what was
covered.
Writes benchmarks/results/ablation.json after every case and prints a Markdown table of what each step gains.
"""

import argparse
import json
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple
from unittest.mock import patch

import numpy as np
from cases import BLIND, clip_paths, load_clip, masks_of, shared_folder
from objects import EVERY, FRAMES, OBJECTS, Scene, scene
from tqdm import tqdm

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance
from vidinpaint.inpainters.exemplar.voting import relax

RESULTS = Path(__file__).parent / "results"
CLIPS = "old_street,soapbox,holland_film,fire_text,stage_bilibili,kitten_pattern,breakdance,baby_clideo"


class Step(NamedTuple):
    """How to leave a step out: settings, or a function by its path and what is called instead."""

    settings: Sequence[str] = ()
    function: str = ""
    instead: Callable[..., Any] = lambda *_, **__: None


WHOLE = "nothing"
STEPS: dict[str, dict[str, Step]] = {
    "moving": {
        "flow that leaves out the masks (OpenCV's DIS instead)": Step(("flow.method=dis",)),
        "flow at full size around the masks": Step(("flow.masked_dis.full_size=0",)),
        "the network that corrects flow": Step(("flow.correction=false",)),
        "correcting drift": Step(("flow.drift=false",)),
        "motion that is carried under the mask": Step(function="vidinpaint.flow.estimate.add_inertia"),
        "cuts in a part of the picture": Step(
            function="vidinpaint.stages.flow.with_local_cuts", instead=lambda flow, *_: flow
        ),
        "dropping strained traces": Step(function="vidinpaint.propagation.propagate.drop_strained"),
        "places at rest": Step(function="vidinpaint.stages.resting.propagate_at_rest"),
        "closing seams between sources": Step(  # colours are held so firmly that nothing bends them
            function="vidinpaint.propagation.seams._screening", instead=lambda _, values, *__: np.full_like(values, 1e6)
        ),
        "dropping sources that would glow": Step(function="vidinpaint.propagation.seams.drop_misfits"),
        "ties across cracks": Step(function="vidinpaint.propagation.seams._bridge"),
        "reducing flicker": Step(("flicker.on=false",)),
        "exposure": Step(("exposure.on=false",)),
    },
    "blob": {
        "patches (smooth synthesis instead)": Step(("inpaint.method=harmonic", "reference_frames.method=harmonic")),
        "lines that lead the patches": Step(
            ("inpaint.patchmatch.lines=false", "reference_frames.patchmatch.lines=false")
        ),
        "straight lines": Step(
            function="vidinpaint.inpainters.exemplar.patchmatch.bridge_lines", instead=lambda *given: given
        ),
        "edges that take up the errors of patches": Step(
            function="vidinpaint.inpainters.exemplar.patchmatch.relax_up_to_edges",
            instead=lambda *given: relax(*given[:3]),
        ),
        "the handicap of plain and distant patches": Step(
            function="vidinpaint.inpainters.exemplar.patchmatch.handicap", instead=lambda *_: None
        ),
        "periodic patterns": Step(("inpaint.patchmatch.repeats=false", "reference_frames.patchmatch.repeats=false")),
        "curation": Step(("inpaint.curation=false", "reference_frames.curation=false")),
    },
    "logo": {
        "camera compensation": Step(function="vidinpaint.flow.estimate.compensate_camera"),
        "grain": Step(("finish.grain=0",)),
    },
    "box": {
        "background and passers-by as two layers": Step(("flow.layers=false",)),
        "further key frames where flow leads nowhere": Step(("inpaint.spacing=0",)),
    },
    "object": {
        "widening tight masks, and all that depends on their outline": Step(("mask_fit.on=false",)),
        "shadows": Step(("shadows.when=never",)),
        "stains beside the mask": Step(
            function="vidinpaint.stages.propagate.stained", instead=lambda _, masks, __: np.zeros_like(masks)
        ),
        "meeting the surroundings": Step(function="vidinpaint.stages.replaced_surroundings.meet_surroundings"),
        "own motion of what is partly hidden": Step(function="vidinpaint.flow.estimate.keep_partly_hidden"),
        "completed flow where little clings to the masks": Step(
            function="vidinpaint.flow.estimate.much_clings", instead=lambda *_: True
        ),
        "layers for what passes behind": Step(("layers.on=false",)),
        "telling companions from the ground": Step(("companions.on=false",)),
        "removing remnants": Step(("remnants.on=false",)),
    },
}
"""By the kind of mask."""
MIN_CHANGE = 0.1  # dB; smaller ones count as none


def measure(step: Step, truth: np.ndarray, case: Scene) -> tuple[float, float]:
    """PSNR in dB and deep feature distance over what is covered, without a step."""
    with ExitStack() as stack:
        if step.function:
            stack.enter_context(patch(step.function, step.instead))
        result = vidinpaint.inpaint(case.given, case.masks, settings=["check.retries=false", BLIND, *step.settings])
    metrics = evaluate(result[::EVERY], truth[::EVERY], case.covered[::EVERY], [DeepFeatureDistance()])
    return round(metrics.psnr_masked or 0.0, 2), round(metrics.deep_feature_distance or 0.0, 4)


def table(rows: list[dict[str, Any]]) -> str:
    lines = ["| step | masks | PSNR, dB | feature distance, % | better with it | worse with it |", "|---" * 6 + "|"]
    for kind, steps in STEPS.items():
        whole = np.array([row[WHOLE] for row in rows if row["masks"] == kind])
        for name in steps:
            without = np.array([row[name] for row in rows if row["masks"] == kind])
            gain, distance = (whole - without)[:, 0], 100 * (whole[:, 1].mean() / without[:, 1].mean() - 1)
            better, worse = int((gain > MIN_CHANGE).sum()), int((gain < -MIN_CHANGE).sum())
            lines.append(f"| {name} | {kind} | {gain.mean():+.2f} | {distance:+.1f} | {better} | {worse} |")
    return "\n".join(lines)


def case_of(kind: str, truth: np.ndarray, shared: Path, number: int) -> Scene:
    """Frames uint8 (T, H, W, 3) with a kind of mask; the number chooses the object, and odd ones have a shadow."""
    if kind == "object":
        return scene(truth, clip_paths(shared)[OBJECTS[number % len(OBJECTS)]], number)
    masks = masks_of(kind, shared / "data" / "clips", len(truth))
    return Scene(truth, masks, masks)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default=CLIPS)
    options = parser.parse_args()
    shared = shared_folder(options.shared)
    paths = clip_paths(shared)
    rows: list[dict[str, Any]] = []
    for number, clip in enumerate(tqdm(options.clips.split(","), unit="clip")):
        truth = load_clip(paths[clip], FRAMES)
        for kind, steps in STEPS.items():
            case = case_of(kind, truth, shared, number)
            found = {name: measure(step, truth, case) for name, step in {WHOLE: Step(), **steps}.items()}
            rows.append({"clip": clip, "masks": kind, **found})
            (RESULTS / "ablation.json").write_text(json.dumps(rows, indent=1) + "\n")
    print(table(rows))


if __name__ == "__main__":
    main()
