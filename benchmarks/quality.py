"""Quality and time on clips that are their own truth, beside Telea on each frame and the script that came first.

    python benchmarks/quality.py [--shared ../shared] [--clips tennis,coffee] [--masks static,logo] [--size 432x240]

By default all development clips at their own sizes, which takes hours: `--resume` goes on with what is in the result,
and `--one-each` gives every clip one kind of mask, in turn. `--only-ours` keeps the figures of the other two methods
that the result has, since they are slow and never change.
For every case and method: PSNR and deep feature distance over the masks, SSIM of whole frames, warping error relative
to that of the truth, fine detail relative to that of the truth, seconds per frame. Writes them to
benchmarks/results/quality.json after every case, a picture of each case to build/quality, and prints a Markdown table.
"""

import argparse
import json
import time
from collections.abc import Callable
from itertools import cycle
from pathlib import Path

import cv2
import numpy as np
from cases import BLIND, DISTURBANCES, clip_paths, load_clip, load_prototype, masks_of, scaled_masks, shared_folder
from contact_sheet import contact_sheet
from tqdm import tqdm

import vidinpaint
from vidinpaint.evaluation.metrics import evaluate
from vidinpaint.evaluation.perceptual.deep_feature_distance import DeepFeatureDistance

RESULTS = Path(__file__).parent / "results"
PICTURES = Path(__file__).parent.parent / "build" / "quality"
Method = Callable[[np.ndarray, np.ndarray], np.ndarray]
Row = dict[str, float | str]


def telea(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
    return np.stack([cv2.inpaint(f, m.astype(np.uint8), 3, cv2.INPAINT_TELEA) for f, m in zip(frames, masks)])


def detail(frames: np.ndarray, masks: np.ndarray) -> float:
    """Mean absolute Laplacian under the masks, in grey levels."""
    laplacians = (cv2.Laplacian(cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY), cv2.CV_32F) for frame in frames)
    return float(np.mean(np.concatenate([np.abs(values[mask]) for values, mask in zip(laplacians, masks)])))


def measure(result: np.ndarray, truth: np.ndarray, masks: np.ndarray) -> Row:
    metrics = evaluate(result, truth, masks, [DeepFeatureDistance()])
    warp_error, warp_error_truth = metrics.warp_error_masked_output or 0.0, metrics.warp_error_masked_truth or 0.0
    return {
        "psnr": round(metrics.psnr_masked or 0.0, 2),
        "deep": round(metrics.deep_feature_distance or 0.0, 4),
        "ssim": round(metrics.ssim, 4),
        "warp_error_ratio": round(warp_error / max(warp_error_truth, 1e-5), 2),
        "detail_ratio": round(detail(result, masks) / max(detail(truth, masks), 0.1), 2),
    }


def timed(method: Method, frames: np.ndarray, masks: np.ndarray) -> tuple[np.ndarray, float]:
    """The result and its seconds per frame."""
    begin = time.perf_counter()
    result = method(frames, masks)
    return result, round((time.perf_counter() - begin) / len(frames), 4)


def table(rows: list[Row], methods: list[str]) -> str:
    """Markdown: a line a case, and the means for each kind of mask."""
    columns = [("PSNR, dB", "psnr"), ("feature distance", "deep")]
    heads = [f"{title}: {method.replace('_', ' ')}" for title, _ in columns for method in methods]
    lines = [f"| clip | masks | {' | '.join([*heads, 'warping error', 'detail', 'frames/s'])} |"]
    lines.append("|---" * (lines[0].count("|") - 1) + "|")
    cases = {(str(row["clip"]), str(row["masks"])): row for row in rows}
    for kind in dict.fromkeys(kind for _, kind in cases):
        same = [row for (_, own), row in cases.items() if own == kind]
        numbers = [key for key, value in same[0].items() if not isinstance(value, str)]
        cases["mean", kind] = {key: float(np.mean([row[key] for row in same])) for key in numbers}  # type: ignore[arg-type]
    for (clip, kind), row in cases.items():
        cells = [f"{row[f'{method}_{key}']:.{2 if key == 'psnr' else 3}f}" for _, key in columns for method in methods]
        last = [f"{row['vidinpaint_warp_error_ratio']:.2f}", f"{row['vidinpaint_detail_ratio']:.2f}"]
        speed = 1 / float(row["vidinpaint_seconds"])
        lines.append(f"| {clip} | {kind} | {' | '.join([*cells, *last, f'{speed:.1f}'])} |")
    return "\n".join(lines)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--clips", default="", help="names with commas between them; all by default")
    parser.add_argument("--masks", default="moving,static,logo,blob")
    parser.add_argument("--size", default="0x0", help="such as 432x240; by default each clip's own")
    parser.add_argument("--frames", type=int, default=40)
    parser.add_argument("--config", default="balanced")
    parser.add_argument("--set", action="append", default=[])
    parser.add_argument("--result", default="quality.json", help="name of the file in results")
    parser.add_argument("--resume", action="store_true", help="keep the cases that the result already has")
    parser.add_argument("--one-each", action="store_true", help="one kind of mask for each clip")
    parser.add_argument("--only-ours", action="store_true", help="keep the other methods' figures of the result")
    parser.add_argument("--disturb", choices=DISTURBANCES, help="imposed on the clips; give another --result")
    options = parser.parse_args()
    shared = shared_folder(options.shared)
    first_script = load_prototype(shared)

    def ours(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
        return vidinpaint.inpaint(frames, masks, config=options.config, settings=[BLIND, *options.set])

    def first(frames: np.ndarray, masks: np.ndarray) -> np.ndarray:
        return np.asarray(first_script.run(frames[..., ::-1].copy(), masks)[..., ::-1])

    methods: dict[str, Method] = {"telea": telea, "first_script": first, "vidinpaint": ours}
    paths, clips = clip_paths(shared), shared / "data" / "clips"
    width, height = map(int, options.size.split("x"))
    result_path = RESULTS / options.result
    earlier = json.loads(result_path.read_text()) if result_path.exists() else []
    kept: dict[tuple[str, str], Row] = {(row["clip"], row["masks"]): row for row in earlier}
    rows = kept if options.resume or options.only_ours else {}
    names = options.clips.split(",") if options.clips else list(paths)
    kinds = options.masks.split(",")
    in_turn = {clip: [kind] for clip, kind in zip(paths, cycle(kinds))}
    cases = [(clip, kind) for clip in names for kind in (in_turn[clip] if options.one_each else kinds)]
    cases = [case for case in cases if not (options.resume and case in rows)]
    for kind in ("moving", "static") if cases else ():  # compiles kernels
        warm_up = load_clip(paths["coffee"], 8), masks_of(kind, clips, 8)
        for method in methods.values():
            method(*warm_up)
    for clip, kind in tqdm(cases, unit="case"):
        frames = load_clip(paths[clip], options.frames, width, height)
        frames = DISTURBANCES[options.disturb](frames) if options.disturb else frames
        masks = scaled_masks(masks_of(kind, clips, len(frames)), frames.shape[2], frames.shape[1])
        measured, results = {"vidinpaint": ours} if (clip, kind) in rows else methods, {}
        size = f"{frames.shape[2]}x{frames.shape[1]}"
        row = rows.setdefault((clip, kind), {"clip": clip, "masks": kind, "size": size})
        for name, method in measured.items():
            results[name], row[f"{name}_seconds"] = timed(method, frames, masks)
            row |= {f"{name}_{key}": value for key, value in measure(results[name], frames, masks).items()}
        contact_sheet(PICTURES / f"{clip}_{kind}.jpg", {**results, "truth": frames}, masks)
        result_path.write_text(json.dumps(list(rows.values()), indent=1) + "\n")
    print(table(list(rows.values()), list(methods)))


if __name__ == "__main__":
    main()
