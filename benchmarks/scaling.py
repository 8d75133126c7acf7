"""How whole runs scale: frames a second with real objects, two workers against one, and memory by a clip's length.

    python benchmarks/scaling.py [--shared ../shared] [--rounds 3] [--ray]

Objects are those of the development clips with masks, as arrays of 432 x 240, in this process. Workers are processes of
one thread each, timed from the plan to the last window. Memory is the peak of the command, for a box of 2 % in a clip
of 720 lines that plays forward and backward. Times are medians. Writes benchmarks/results/scaling.json.
With --ray, only workers are measured, as actors of Ray; that writes scaling_ray.json.
"""

import argparse
import json
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from itertools import cycle, islice
from pathlib import Path
from typing import Any

from apart import run_apart
from cases import clip_paths, load_clip, load_masks, mask_folder, shared_folder
from imposed_marks import write_clip
from speed import HEIGHT, LOGO, RATE, WIDTH
from tqdm import tqdm

import vidinpaint
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.jobs.scheduler import Scheduler
from vidinpaint.execution.jobs.worker_options import WorkerOptions, open_pool
from vidinpaint.execution.warm_up import warm_up

RESULTS = Path(__file__).parent / "results" / "scaling.json"
WINDOWS = {"tennis": 6, "schoolgirls": 10}  # frames of a window
LENGTHS = 60, 300, 600  # frames
MEASURED = (
    "import resource, subprocess, sys; subprocess.run(sys.argv[1:], check=True); print(resource.getrusage(-1)[2])"
)
"""Prints a command's peak in KiB (Linux). As a child of this process, it would inherit the peak of this one."""


def frames_a_second(clip: Path) -> float:
    masks = load_masks(mask_folder(clip), 80)
    frames, begin = load_clip(clip, len(masks)), time.perf_counter()
    vidinpaint.inpaint(frames, masks)
    return len(frames) / (time.perf_counter() - begin)


def seconds_on(workers: int, clip: Path, runner: str = "processes") -> float:
    times: dict[str, float] = {}

    def on_event(event: str, **_: Any) -> None:
        times[event] = time.perf_counter()

    with tempfile.TemporaryDirectory() as folder:
        settings = {"plan": {"length": WINDOWS[clip.stem]}}
        jobs = [Job(str(clip), (str(mask_folder(clip)),), f"{folder}/out.mp4", f"{folder}/work", settings=settings)]
        with open_pool(WorkerOptions(runner, workers), jobs) as (pool, workers_by_kind):
            (done,) = Scheduler(pool, workers_by_kind, on_event).run(jobs)
    assert done.status == "done", done.error
    return times["inpainted"] - times["planned"]


def speed_ups(clip: Path) -> dict[str, float]:
    """Against one worker. Cores slow each other down: two runs that share nothing show what the machine allows."""
    one, two, four = (seconds_on(workers, clip) for workers in (1, 2, 4))
    with ThreadPoolExecutor(2) as pool:
        separate = statistics.mean(pool.map(seconds_on, (1, 1), (clip, clip)))
    return {"two workers": one / two, "four workers": one / four, "two separate runs": 2 * one / separate}


def speed_ups_on_ray(clip: Path) -> dict[str, float]:
    one, two, four = (seconds_on(workers, clip, "ray") for workers in (1, 2, 4))
    return {"two workers": one / two, "four workers": one / four}


def medians(rows: list[dict[str, float]]) -> dict[str, float]:
    return {name: round(statistics.median(row[name] for row in rows), 2) for name in rows[0]}


def peak_megabytes(clip: Path, length: int) -> int:
    frames = load_clip(clip, length, WIDTH, HEIGHT)
    with tempfile.TemporaryDirectory() as folder:
        write_clip(Path(folder, "in.mp4"), islice(cycle([*frames, *frames[::-1]]), length), RATE, 18)
        command = sys.executable, "-m", "vidinpaint", "inpaint", "in.mp4", "--mask", LOGO, "-o", "out.mp4", "--quiet"
        return round(int(subprocess.check_output([sys.executable, "-c", MEASURED, *command], cwd=folder)) * 1024 / 1e6)


def write(path: Path, results: dict[str, Any]) -> None:
    path.write_text(json.dumps(results, indent=1) + "\n")
    print(path.read_text())


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--ray", action="store_true")
    options = parser.parse_args()
    if options.ray:
        run_apart()
    clips, rounds = clip_paths(shared_folder(options.shared)), range(options.rounds)
    warm_up()
    if options.ray:
        on_ray = {name: medians([speed_ups_on_ray(clips[name]) for _ in rounds]) for name in tqdm(WINDOWS, "workers")}
        return write(RESULTS.with_stem("scaling_ray"), on_ray)
    results = {
        "frames a second": {
            name: round(statistics.median(frames_a_second(clips[name]) for _ in rounds), 1)
            for name in tqdm([name for name in clips if mask_folder(clips[name]).is_dir()], "objects")
        },
        "against one worker": {
            name: medians([speed_ups(clips[name]) for _ in rounds]) for name in tqdm(WINDOWS, "workers")
        },
        "peak megabytes by frames": {each: peak_megabytes(clips["reef"], each) for each in tqdm(LENGTHS, "memory")},
    }
    write(RESULTS, results)


if __name__ == "__main__":
    main()
