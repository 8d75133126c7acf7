"""How well names on panels ("lower thirds") are masked by `--mask text`. They are drawn by libass.

    python benchmarks/lower_thirds.py [--shared ../shared] [--styles cut,slide] [--seed 0] [CLIP ...]

A style is a way to come and go; `bare` is the same text without panels. Layout, colours, opacity, ends and margins are
drawn by lot. The figures are those of `animated_captions.py`, of text and panels together.
"""

import random
import tempfile
from pathlib import Path
from typing import NamedTuple

import numpy as np
from animated_captions import HEAD, burnt_in, main

from vidinpaint.core.window import Box
from vidinpaint.numerics.morphology import bounding_box

NAMES = "Dr. Jane Miller", "Tom Baker", "OLGA PETROVA", "Luis Ortega", "Step 4: stir", "BREAKING NEWS", "Mei Tanaka"
ROLES = "Marine biologist", "Reporter", "Live from Porto", "Head of research, Oslo", "@daily_notes", "Two minutes"
COLOURS = "000000", "14183C", "FFFFFF", "F0F0E6", "D01818", "8C0D1A", "F2CC40", "0D6666", "1E64DC", "F07814", "28A046"
LAYOUTS, ENDS = ("one", "stacked", "stacked", "shared", "centred"), ("upright", "upright", "round", "slanted")
STYLES = "bare", "cut", "fade", "wipe", "slide", "panel first", "rise"
START, MIDDLE, STOP = 0.42, 1.5, 2.58  # seconds


class Part(NamedTuple):
    """tags: of libass, without a place; body: a text or a drawing; x, y: its upper left corner."""

    tags: str
    body: str
    x: int
    y: int


def extent(text: Part, head: str, width: int, height: int) -> Box:
    with tempfile.TemporaryDirectory() as folder:
        path = Path(folder) / "text.ass"
        path.write_text(rf"{head}Dialogue: 0,0:00:00.00,0:00:01.00,letters,{{\an7\pos(0,0){text.tags}}}{text.body}")
        box = bounding_box(burnt_in(np.full((1, height, width, 3), 128, np.uint8), path)[0, ..., 1] != 128)
    assert box is not None
    return box


def colour(code: str) -> str:
    return rf"\1c&H{code[4:]}{code[2:4]}{code[:2]}&"


def ink_on(ground: str) -> str:
    return colour("000000" if int(ground[2:4], 16) > 190 else "FFFFFF")


def panel(box: Box, code: str, opacity: float, end: str) -> Part:
    w, h, r = box.width, box.height, box.height // 4
    outline = {
        "upright": f"m 0 0 l {w} 0 {w} {h} 0 {h}",
        "slanted": f"m 0 0 l {w + 2 * r} 0 {w} {h} 0 {h}",
        "round": f"m {r} 0 l {w - r} 0 b {w} 0 {w} 0 {w} {r} l {w} {h - r} b {w} {h} {w} {h} {w - r} {h} "
        f"l {r} {h} b 0 {h} 0 {h} 0 {h - r} l 0 {r} b 0 0 0 0 {r} 0",
    }[end]
    return Part(rf"\p1{colour(code)}\1a&H{round(255 * (1 - opacity)):02X}&", outline, box.x, box.y)


def parts(head: str, width: int, height: int, lot: random.Random) -> tuple[list[Part], list[Part]]:
    """The panels, and the lines of text on them."""
    layout, end, opacity = lot.choice(LAYOUTS), lot.choice(ENDS), lot.choice([1, 1, 1, 0.85, 0.7])
    size, spare = round(lot.uniform(0.045, 0.075) * min(width, height)), lot.choice([0, 0, 0, lot.randint(20, 120)])
    grounds = lot.sample(COLOURS, 2) if layout == "stacked" else [lot.choice(COLOURS)] * 2
    sizes, words = (size, round(lot.uniform(0.65, 1) * size)), (lot.choice(NAMES), lot.choice(ROLES))
    beside, above = (round(lot.uniform(*limits) * size) for limits in ((0.25, 0.7), (0.05, 0.3)))
    x, y, gap = lot.randint(15, 60), round(lot.uniform(0.62, 0.76) * height), lot.choice([0, 0, 4])
    lines, boxes = [], []
    for ground, points, text in list(zip(grounds, sizes, words))[: 1 + (layout != "one")]:
        line = Part(rf"\fs{points}\b{lot.choice([0, 1])}{ink_on(ground)}", text, 0, 0)
        wide = extent(line, head, width, height).width + 2 * beside
        x = (width - wide) // 2 if layout == "centred" else x
        boxes.append(Box(x, y, wide + spare * (layout != "centred"), points + 2 * above))
        lines.append(line._replace(x=x + beside, y=y + above))
        y += boxes[-1].height + gap
    boxes = [boxes[0].union(boxes[1])] if layout == "shared" else boxes
    panels = [panel(box, ground, opacity, end) for box, ground in zip(boxes, grounds)]
    if layout != "centred" and lot.random() < 0.3:  # a stripe in another colour
        panels.append(panel(Box(x - 8, boxes[0].y, 8, boxes[0].height), lot.choice(COLOURS), 1, "upright"))
    return panels, lines


def animation(style: str, part: Part, way: int, times: tuple[int, int], far: int) -> str:
    """Tags for a part that comes (way 1) or goes (-1) between two times in milliseconds; far: pixels to the right."""
    x, y, span, ms = part.x, part.y, f"{times[0]},{times[1]}", times[1] - times[0]
    place, fade = rf"\pos({x},{y})", rf"\fad({ms * (way > 0)},{ms * (way < 0)})"
    return {
        "fade": place + fade,
        "wipe": place + r"\clip(0,0,{},9999)\t({span},\clip(0,0,{},9999))".format(*[0, far][::way], span=span),
        "slide": r"\move({},{y},{},{y},{span})".format(*[x - far, x][::way], y=y, span=span),
        "rise": r"\move({x},{},{x},{},{span})".format(*[y + 40, y][::way], x=x, span=span) + fade,
    }.get(style, place)


def script(style: str, width: int, height: int, lot: random.Random) -> str:
    font = lot.choice(["DejaVu Sans", "Liberation Sans"])
    text = HEAD.format(width=width, height=height, font=font, size=20, outline=0, shadow=0)
    panels, lines = parts(text, width, height, lot)
    if style == "bare":
        panels, lines = [], [line._replace(tags=line.tags + colour("FFFFFF") + r"\shad1.5") for line in lines]
    ms = lot.choice([240, 400, 600])
    for layer, part in enumerate([*panels, *lines]):
        own, wait = (style, 0) if style != "panel first" else ("wipe", 0) if part in panels else ("fade", ms / 1000)
        lasts, far = 160 if wait else ms, width if own == "wipe" else width * 2 // 3
        end = round(1000 * (STOP - wait - MIDDLE))
        halves = (START + wait, MIDDLE, 1, (0, lasts)), (MIDDLE, STOP - wait, -1, (end - lasts, end))
        for start, stop, way, times in halves:
            text += f"Dialogue: {layer},0:00:{start:05.2f},0:00:{stop:05.2f},letters,"
            text += rf"{{\an7{animation(own, part, way, times, far)}{part.tags}}}{part.body}" + "\n"
    return text


if __name__ == "__main__":
    main(__doc__, STYLES, script)
