"""How well titles are found that hardly ever rest; as `animated_captions.py`, with its options and figures.

    python benchmarks/moving_titles.py [--shared ../shared] [--styles drift,zoom] [--seed 0] [CLIP ...]

Each clip has one title, anywhere in the picture.
"""

import math
import random
from collections.abc import Callable

from animated_captions import HEAD, RATE, main

FRAMES = range(7, 68)  # that show the title
TITLES = "Summer in Lisbon", "THE LONG ROAD", "Chapter Two", "Anna Keller, pilot", "THANK YOU ALL", "Day 14: North"
COLOURS = "FFFFFF", "FFFFFF", "00E0FF", "F0E060"

Style = Callable[[float], dict[str, float]]
"""style(time), 0 to 1: `right` and `down` in pixels, `size` as a factor, `turn` in degrees, `spacing`, `opacity`."""


def away(time: float, share: float) -> float:
    """1 at both ends of the time, and 0 from this share of it on."""
    return max(0.0, 1 - min(time, 1 - time) / share)


def faded(**motion: Callable[[float], float]) -> Style:
    return lambda time: {"opacity": 1 - away(time, 0.14)} | {name: value(time) for name, value in motion.items()}


STYLES: dict[str, Style] = {
    "rests": faded(),
    "eases in": faded(down=lambda time: 60 * away(time, 0.4) ** 3),
    "eases in sideways": faded(right=lambda time: -160 * away(time, 0.4) ** 3),
    "drifts": faded(right=lambda time: 14 * time),
    "drifts aslant": faded(right=lambda time: 50 * time, down=lambda time: -24 * time),
    "zooms": faded(size=lambda time: 0.9 + 0.2 * time),
    "zooms without a fade": lambda time: {"size": 1.1 - 0.15 * time},
    "spreads": faded(spacing=lambda time: 3 * time),
    "floats": lambda time: {"down": 6 * math.sin(9 * time), "right": 4 * math.cos(7 * time)},
    "sways": faded(turn=lambda time: 2.5 * math.sin(8 * time)),
}


def script(style: str, width: int, height: int, lot: random.Random) -> str:
    font, outline = lot.choice(["DejaVu Sans", "Liberation Sans", "Liberation Serif"]), lot.choice([0, 0, 2, 3])
    size, shadow = lot.randint(32, width // 12), lot.choice([0, 2]) * (not outline)
    x, y = lot.uniform(0.42, 0.55) * width, lot.uniform(0.15, 0.8) * height
    title, colour = lot.choice(TITLES), lot.choice(COLOURS)
    text = HEAD.format(width=width, height=height, font=font, size=size, outline=outline, shadow=shadow)
    for number, frame in enumerate(FRAMES):
        tags = _tags(x, y, **STYLES[style](number / (len(FRAMES) - 1)))
        start, stop = ((frame + half) / RATE for half in (-0.5, 0.5))
        text += f"Dialogue: 0,0:00:{start:05.2f},0:00:{stop:05.2f},letters,{{\\1c&H{colour}&{tags}}}{title}\n"
    return text


def _tags(x: float, y: float, right=0.0, down=0.0, size=1.0, turn=0.0, spacing=0.0, opacity=1.0) -> str:
    scale, alpha = 100 * size, round(255 * (1 - opacity))
    place = rf"\pos({x + right:.2f},{y + down:.2f})\frz{turn:.3f}\fsp{spacing:.3f}"
    return rf"\q2{place}\fscx{scale:.3f}\fscy{scale:.3f}\alpha&H{alpha:02X}&"


if __name__ == "__main__":
    main(__doc__, STYLES, script)
