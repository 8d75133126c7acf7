"""Time of a whole run relative to a plain transcode of the same clip, for logos and subtitles on a large frame.

    python benchmarks/speed.py [--shared ../shared] [--rounds 3]

All run as separate processes, in turn; ratios are medians. The plain transcode is libx264 medium, crf 16, without
audio. The moving clip is a camera that moves over an enlarged frame of a real clip, with grain. In both clips a box of
2 % of the frame is inpainted; an imposed half-transparent mark is removed, given a rough box; and imposed subtitles are
found and removed. The box is also inpainted in other real clips, whose cost varies much more. Boxes are also
compared with Telea on each frame and, where the program ffmpeg is installed, with its filter delogo. Writes
benchmarks/results/speed.json.
"""

import argparse
import json
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from fractions import Fraction
from pathlib import Path
from shutil import which

import av
import cv2
import numpy as np
import transcode
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import Imposed, logo, write_clip
from imposed_subtitles import LOOKS, Cue, cues

RESULTS = Path(__file__).parent / "results"
WIDTH, HEIGHT, RATE = 1280, 720, Fraction(25)
FRAMES = 120  # of every clip
LOGO = "1040,40,190,97"  # 2 % of the frame
REAL = {
    "static": ("cups", "street_static", "tennis_atp", "ui_screen"),
    "moving": ("cartoon_chase", "coast_drone", "drift_straight", "kitten_text", "reef", "running_car", "soapbox"),
}
"""Further development clips by their camera; they are scaled to the frame, and many are shorter than `FRAMES`."""


def moving_clip(source: Path, target: Path, frames: int = FRAMES, height: int = HEIGHT) -> None:
    """16:9: a camera over a still image with grain; at 720 lines it moves by 4 to 5 pixels per frame."""
    scale = height / HEIGHT
    width = 2 * round(scale * WIDTH / 2)
    with av.open(str(source)) as container:
        picture = next(container.decode(video=0)).to_ndarray(format="rgb24")
    size = round(2000 * scale), round(1125 * scale)
    world = cv2.resize(picture, size, interpolation=cv2.INTER_CUBIC if scale >= 1 else cv2.INTER_AREA)
    random = np.random.default_rng(0)
    with av.open(str(target), "w") as container:
        stream = container.add_stream("libx264", rate=Fraction(25), options={"crf": "18"})
        stream.width, stream.height, stream.pix_fmt = width, height, "yuv420p"
        for t in range(frames):
            shift = np.array([[1, 0, scale * 4.3 * t], [0, 1, scale * (200 + 60 * np.sin(t / 20))]], np.float32)
            view = cv2.warpAffine(world, shift, (width, height), flags=cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP)
            view = np.clip(view + random.normal(0, 2, view.shape), 0, 255).astype(np.uint8)
            container.mux(stream.encode(av.VideoFrame.from_ndarray(view, format="rgb24")))
        container.mux(stream.encode(None))


def tasks(clip: Path, folder: Path) -> dict[str, tuple[Path, list[str]]]:
    """What is to be removed: by its name, a clip that shows it, and the options that remove it."""
    frames = load_clip(clip, FRAMES, WIDTH, HEIGHT)
    plain, marked, subtitled = (folder / f"{clip.stem} {name}.mp4" for name in ("plain", "mark", "subtitles"))
    write_clip(plain, iter(frames), RATE, 18)
    mark = Imposed(frames, logo(HEIGHT, WIDTH, 0.5, False, 1))
    mark.write(marked)
    lines = cues(LOOKS["outlined"], len(frames), HEIGHT, WIDTH)
    write_clip(subtitled, (with_subtitles(frame, t, lines) for t, frame in enumerate(frames)), RATE, 18)
    return {
        "box": (plain, ["--mask", LOGO]),
        "half-transparent mark": (marked, ["--pipeline", "watermark_removal", "--mask", mark.rough_box]),
        "subtitles": (subtitled, ["--mask", "text"]),
    }


def all_tasks(clips: dict[str, Path], folder: Path) -> Iterator[tuple[str, str, Path, list[str]]]:
    """The camera, what is removed, the clip and the options."""
    moving = folder / "moving.mp4"
    moving_clip(clips["cups"], moving)
    for camera, clip in (("static", clips["coffee"]), ("moving", moving)):
        yield from ((camera, what, *task) for what, task in tasks(clip, folder).items())
    for camera, names in REAL.items():
        for name in names:
            write_clip(folder / "real.mp4", iter(load_clip(clips[name], FRAMES, WIDTH, HEIGHT)), RATE, 18)
            yield camera, f"box in {name}", folder / "real.mp4", ["--mask", LOGO]


def with_subtitles(frame: np.ndarray, number: int, lines: list[Cue]) -> np.ndarray:
    """A frame uint8 (H, W, 3) with the subtitles that it shows."""
    for line in lines:
        frame = line.over(frame, number) if line.shown(number) else frame
    return frame


def seconds(command: list[str]) -> float:
    begin = time.perf_counter()
    subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    return time.perf_counter() - begin


def peers(clip: Path, options: list[str], target: str) -> dict[str, list[str]]:
    """Their commands by their names; only the plain transcode, unless the box is inpainted."""
    plain = [sys.executable, transcode.__file__, str(clip), target]
    if options != ["--mask", LOGO]:
        return {"plain": plain}
    encoder = [word for name, value in transcode.ENCODER.items() for word in (f"-{name}", value)]
    delogo = ["-vf", f"delogo={LOGO.replace(',', ':')}", "-c:v", "libx264", *encoder]
    ffmpeg = {"delogo": ["ffmpeg", "-nostdin", "-y", "-i", str(clip), *delogo, target]} if which("ffmpeg") else {}
    return {"plain": plain, **ffmpeg, "telea": [*plain, "--telea", LOGO]}


def compare(clip: Path, options: list[str], rounds: int, target: str) -> dict[str, dict[str, float]]:
    """The seconds of all, and those of vidinpaint relative to each of the others."""
    others = peers(clip, options, target)
    ours = [sys.executable, "-m", "vidinpaint", "inpaint", str(clip), *options, "-o", target, "--overwrite"]
    commands = {**others, "vidinpaint": ours}
    runs = [{name: seconds(command) for name, command in commands.items()} for _ in range(rounds)]
    return {
        "seconds": {name: round(statistics.median(run[name] for run in runs), 2) for name in commands},
        "ratios": {name: round(statistics.median(run["vidinpaint"] / run[name] for run in runs), 2) for name in others},
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--rounds", type=int, default=3)
    options = parser.parse_args()
    clips = clip_paths(shared_folder(options.shared))
    results = {}
    seconds([sys.executable, "-m", "vidinpaint", "warm-up"])
    print("| camera | what is removed | times a plain transcode | delogo | Telea |\n|---|---|---|---|---|")
    with tempfile.TemporaryDirectory() as name:
        for camera, what, clip, how in all_tasks(clips, Path(name)):
            found = results[f"{camera} camera, {what}"] = compare(clip, how, options.rounds, f"{name}/out.mp4")
            ratios = (str(found["ratios"].get(peer, "")) for peer in ("plain", "delogo", "telea"))
            print(f"| {camera} | {what} | {' | '.join(ratios)} |", flush=True)
    RESULTS.mkdir(exist_ok=True)
    (RESULTS / "speed.json").write_text(json.dumps(results, indent=2) + "\n")


if __name__ == "__main__":
    main()
