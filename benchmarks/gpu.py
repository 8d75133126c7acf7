"""RAFT and the learned inpainters on a GPU: speed, memory, and how far results are from those of the processor.

    python benchmarks/gpu.py [--only flow,inpainters,precision] [--result benchmarks/results/gpu.json]

Networks whose published weights are not bundled run with random ones: that tells their speed and memory, and nothing
about their results. Times are medians, from arrays in the processor's memory to arrays there. Prints Markdown tables.
"""

import argparse
import json
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from itertools import product
from pathlib import Path

import numba
import numpy as np
import torch
from cases import blob, load_clip, scaled_masks
from tqdm import tqdm

from vidinpaint.core.registry import build, load
from vidinpaint.flow.raft import Raft
from vidinpaint.weights.loading import load_network, save_weights
from vidinpaint.weights.running import deterministic

CLIP = Path(__file__).parent.parent / "sample_videos" / "flight.mp4"
Row = dict[str, float | str]


def frames_of(count: int, width: int, height: int) -> np.ndarray:
    return load_clip(CLIP, count, width, height) / np.float32(255)


def random_weights(folder: Path, network: str, **settings: str) -> str:
    torch.manual_seed(0)
    path = folder / f"{network}.safetensors"
    save_weights(path, network, settings, load("networks", network)(**settings).state_dict())
    return str(path)


def measured(function: Callable[[], np.ndarray], frames: int) -> tuple[np.ndarray, Row]:
    """The result, and figures of three calls after a first one. Memory is what they take besides the weights."""
    first, seconds = function(), []
    torch.cuda.reset_peak_memory_stats()
    before = torch.cuda.memory_allocated()
    for _ in range(3):
        began = time.perf_counter()
        result = function()
        seconds.append(time.perf_counter() - began)
    return result, {
        "frames a second": round(frames / float(np.median(seconds)), 1),
        "MB": round((torch.cuda.max_memory_allocated() - before) / 1e6),
        "repeatable": "yes" if np.array_equal(first, result) else "no",
    }


def flow_rows(folder: Path) -> Iterator[Row]:
    """Both directions of 16 pairs. The difference is the mean over the first pair, in pixels."""
    networks = {"small": "", "large, random": random_weights(folder, "raft", size="large")}
    ways = ("float32", 1), ("float32", 4), ("bfloat16", 4), ("float16", 4), ("float16", 16)
    for (name, weights), size in product(networks.items(), ((432, 240), (854, 480))):
        frames, wanted = frames_of(17, *size), np.ones(16, bool)
        exact = None if weights else Raft(device="cpu").estimate(frames[:2], wanted[:1])[0][0]
        for precision, batch in ways:
            method = Raft(weights, batch=batch, device="cuda", precision=precision)
            (forward, _), row = measured(partial(method.estimate, frames, wanted), len(wanted))
            difference = "" if weights else f"{np.linalg.norm(forward[0] - exact, axis=2).mean():.1g}"
            case = {"RAFT": name, "size": "{}x{}".format(*size), "precision": precision, "batch": batch}
            yield case | row | {"difference": difference}


def inpainter_rows(folder: Path) -> Iterator[Row]:
    """512 x 288 pixels, a tenth of them masked. The difference is the largest one, in grey levels."""
    frames, masks = frames_of(16, 512, 288), scaled_masks(blob(16), 512, 288)
    frames[masks] = 0
    methods = {"structure": {}, "gated_conv": {}, "partial_conv": {}, "conv3d": {}}
    for name, settings in (methods | {"lama": {"weights": random_weights(folder, "lama")}}).items():
        method, count = build("inpainters", name, settings), len(frames) if name == "conv3d" else 1
        given = (frames, masks) if count > 1 else (frames[0], masks[0])
        began = time.perf_counter()
        exact = replace(method, device="cpu").inpaint(*given)
        on_processor = count / (time.perf_counter() - began)
        result, row = measured(partial(replace(method, device="cuda").inpaint, *given), count)
        difference = "" if settings else f"{255 * np.abs(result - exact)[given[1]].max():.1g}"
        yield {"method": name, "on the processor": round(on_processor, 2)} | row | {"difference": difference}


def precision_rows(folder: Path) -> Iterator[Row]:
    """What batches and half precision would gain, which no inpainter uses: the network alone, 512 x 512 pixels."""
    networks = {"gated_generator": build("inpainters", "gated_conv", {}).weights_path()}
    for name, path in (networks | {"lama": Path(random_weights(folder, "lama"))}).items():
        network = load_network(path, name).cuda()

        def run(images: torch.Tensor, precision: str, network: torch.nn.Module = network) -> np.ndarray:
            with deterministic(), torch.autocast("cuda", torch.float16, enabled=precision == "float16"):
                found = network(images.cuda(), (images[:, :1] > 0.5).float().cuda())
            return (found[-1] if isinstance(found, tuple) else found).float().cpu().numpy()

        for precision, batch in product(("float32", "float16"), (1, 8)):
            _, row = measured(partial(run, torch.rand(batch, 3, 512, 512), precision), batch)
            yield {"network": name, "precision": precision, "batch": batch} | row


TABLES = {"flow": flow_rows, "inpainters": inpainter_rows, "precision": precision_rows}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", default=",".join(TABLES))
    parser.add_argument("--result", type=Path, default=Path(__file__).parent / "results" / "gpu.json")
    options = parser.parse_args()
    if not torch.cuda.is_available():
        sys.exit("skipped: PyTorch sees no GPU")
    results = {"gpu": torch.cuda.get_device_name(), "torch": torch.__version__, "cores": numba.get_num_threads()}
    with tempfile.TemporaryDirectory() as folder:
        for name in options.only.split(","):
            rows = results[name] = list(tqdm(TABLES[name](Path(folder)), name, unit="case", leave=False))
            for cells in (rows[0], ["---"] * len(rows[0]), *(row.values() for row in rows)):
                print("|", " | ".join(map(str, cells)), "|")
            print(flush=True)
            options.result.write_text(json.dumps(results, indent=1) + "\n")


if __name__ == "__main__":
    main()
