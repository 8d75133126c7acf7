"""How well animated captions are found. They are drawn by libass, so the program ffmpeg must have the filter `ass`.

    python benchmarks/animated_captions.py [--shared ../shared] [--styles pop,slide] [--seed 0] [CLIP ...]

Clips are wide and upright in turn; font, size, outline, place and words are drawn by lot. Prints for each style
`recall`, the share of the pixels of text that `--mask text` marks; `frames with text left`, of those that show text;
and `size`, of the masks relative to the text.
"""

import argparse
import random
import subprocess
import tempfile
from collections import defaultdict
from collections.abc import Callable, Iterable
from fractions import Fraction
from itertools import pairwise
from pathlib import Path

import numpy as np
from cases import clip_paths, load_clip, shared_folder
from imposed_marks import write_clip
from objects import GROUNDS, mean_row, table
from tqdm import tqdm

import vidinpaint
from vidinpaint.detection.detection import draw

FRAMES, RATE, WIDTH, HEIGHT = 75, 25, 960, 540
TIMES = 0.2, 1.48, 2.8  # seconds at which the first caption comes, the second takes its place, and goes
OPAQUE = 25  # of 255, from which a pixel is one of text
LEFT = 0.03  # of the text in a frame, from which some of it counts as left
SENTENCES = "Nobody saw this coming", "We drove all night", "Try it for a week", "I was so wrong", "Now watch the left"
HEAD = """[Script Info]
PlayResX: {width}
PlayResY: {height}
ScaledBorderAndShadow: yes
[V4+ Styles]
Format: Name, Fontname, Fontsize, PrimaryColour, SecondaryColour, Bold, BorderStyle, Outline, Shadow, Alignment
Style: letters,{font},{size},&HFFFFFF,&H00E0FF,-1,1,{outline},{shadow},5
Style: box,{font},{size},&HFFFFFF,&HFFFFFF,-1,3,6,0,5
[Events]
Format: Layer, Start, End, Style, Text
"""

Style = Callable[[list[str], int, int], list[str]]
"""style(words, x, y): the states of a caption around x, y, in the notation of libass, each shown as long."""


def whole(tags: str) -> Style:
    return lambda words, x, y: ["{" + tags.format(x=x, y=y, below=y + 50, left=-x) + "}" + " ".join(words)]


def marked(tags: str, others: str = "") -> Style:
    """One word after the other has the tags."""
    return lambda words, *_: [
        " ".join(f"{{{others}{tags * (number == spoken)}}}{word}{{\\r{others}}}" for number, word in enumerate(words))
        for spoken in range(len(words))
    ]


POP = r"\fscx60\fscy60\t(0,80,\fscx115\fscy115)\t(80,160,\fscx100\fscy100)"
STYLES: dict[str, Style] = {
    "plain": whole(""),
    "karaoke": lambda words, *_: [" ".join(r"{\kf25}" + word for word in words)],
    "pop": whole(POP),
    "slide": whole(r"\move({x},{below},{x},{y},0,200)\fad(160,0)"),
    "fly": whole(r"\move({left},{y},{x},{y},0,280)"),
    "swell": whole(r"\fad(240,0)\fscx70\fscy70\t(0,240,\fscx100\fscy100)"),
    "zoom": whole(r"\t(\fscx112\fscy112)"),
    "word by word": lambda words, *_: [f"{{{POP}}}{word.upper()}" for word in words],
    "growing": lambda words, *_: [" ".join(words[: count + 1]) for count in range(len(words))],
    "revealed": lambda words, *_: [
        " ".join([*words[: count + 1], r"{\alpha&HFF&}", *words[count + 1 :]]) for count in range(len(words))
    ],
    "larger word": marked(r"\1c&H00FFFF&\fscx115\fscy115"),
    "highlighted": marked(r"\3a&H00&\3c&HE03080&", r"\alpha&HFF&"),
    "glow": whole(r"\3c&HFF60FF&\bord4\blur6"),
}


def script(style: str, width: int, height: int, lot: random.Random) -> str:
    font, outline = lot.choice(["DejaVu Sans", "Liberation Sans", "Liberation Serif"]), lot.choice([0, 2, 3, 4])
    size, x, y = lot.randint(32, 42), width // 2, round(lot.uniform(0.7, 0.85) * height)
    text = HEAD.format(width=width, height=height, font=font, size=size, outline=outline, shadow=2 * (not outline))
    layers = [("box", style), ("letters", "plain")] if style == "highlighted" else [("letters", style)]
    for times, sentence in zip(pairwise(TIMES), lot.sample(SENTENCES, 2)):
        for layer, (look, name) in enumerate(layers):
            states = STYLES[name](sentence.split(), x, y)
            for (start, stop), state in zip(pairwise(np.linspace(*times, len(states) + 1)), states):
                place = "" if r"\move" in state else rf"{{\pos({x},{y})}}"
                text += f"Dialogue: {layer},0:00:{start:05.2f},0:00:{stop:05.2f},{look},{place}{state}\n"
    return text


def burnt_in(frames: np.ndarray, subtitles: Path) -> np.ndarray:
    raw, size = ["-f", "rawvideo", "-pix_fmt", "rgb24"], f"{frames.shape[2]}x{frames.shape[1]}"
    command = ["ffmpeg", *raw, "-s", size, "-r", str(RATE), "-i", "-", "-vf", f"ass={subtitles}", *raw, "-"]
    done = subprocess.run(command, input=frames.tobytes(), capture_output=True, check=True)
    return np.frombuffer(done.stdout, np.uint8).reshape(frames.shape)


def ground_of(clip: Path, upright: bool) -> np.ndarray:
    """uint8 (FRAMES, H, W, 3); a short clip runs forwards and backwards."""
    frames = load_clip(clip, FRAMES, *((WIDTH**2 // HEIGHT, WIDTH) if upright else (WIDTH, HEIGHT)))
    left = (frames.shape[2] - HEIGHT) // 2
    frames = frames[:, :, left : left + HEIGHT] if upright else frames
    return frames[np.pad(np.arange(len(frames)), (0, FRAMES - len(frames)), "reflect")]


def write_case(clip: Path, ground: np.ndarray, script: str) -> np.ndarray:
    """Returns bool (T, H, W), the pixels of text."""
    subtitles = clip.with_suffix(".ass")
    subtitles.write_text(script)
    write_clip(clip, burnt_in(ground, subtitles), Fraction(RATE), 20)
    white, black = (burnt_in(np.full_like(ground, level), subtitles)[..., 1].astype(np.int16) for level in (255, 0))
    return white - black < 255 - OPAQUE


def figures(clip: Path, text: np.ndarray) -> dict[str, float]:
    masks = draw(vidinpaint.detect(clip, what="text").detections, 0, *text.shape)
    shown, left = text.sum((1, 2)), (text & ~masks).sum((1, 2))
    return {
        "recall, %": 100 - 100 * left.sum() / shown.sum(),
        "frames with text left, %": 100 * (left > LEFT * shown)[shown > 0].mean(),
        "size": masks.sum() / shown.sum(),
    }


def main(description: str, styles: Iterable[str], script: Callable[[str, int, int, random.Random], str]) -> None:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("clips", nargs="*", type=Path, help="other grounds than the development clips")
    parser.add_argument("--shared", default="../shared")
    parser.add_argument("--styles", default=",".join(styles), help="names, joined by commas")
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    paths, rows = clip_paths(shared_folder(options.shared)), defaultdict(list)
    for seed, source in enumerate(tqdm(options.clips or [paths[name] for name in GROUNDS], unit="clip"), options.seed):
        ground = ground_of(source, upright=seed % 2 == 1)
        for style in options.styles.split(","):
            drawn = script(style, *ground.shape[2:0:-1], random.Random(f"{seed} {style}"))
            with tempfile.TemporaryDirectory() as folder:
                clip = Path(folder) / "clip.mp4"
                rows[style].append(figures(clip, write_case(clip, ground, drawn)))
    print(table({style: mean_row(cases) for style, cases in rows.items()}))


if __name__ == "__main__":
    main(__doc__, STYLES, script)
