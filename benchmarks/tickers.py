"""How well news tickers are masked by `--mask text`. They are drawn by libass.

    python benchmarks/tickers.py [--shared ../shared] [--styles bare,band] [--seed 0] [CLIP ...]

The figures are those of `animated_captions.py`, of text and band together.
"""

import random

from animated_captions import HEAD, SENTENCES, main
from lower_thirds import COLOURS, ink_on, panel

from vidinpaint.core.window import Box

STYLES = "bare", "band", "translucent", "at the edge", "inset", "late"
SECONDS = 3


def script(style: str, width: int, height: int, lot: random.Random) -> str:
    """`inset`: the band is narrower than the frame; `late`: it is there before its text comes in."""
    size, ground = round(lot.uniform(0.04, 0.065) * min(width, height)), lot.choice(COLOURS[1:])
    font, above = lot.choice(["DejaVu Sans", "Liberation Sans"]), round(lot.uniform(0.1, 0.3) * size)
    text = HEAD.format(width=width, height=height, font=font, size=size, outline=1.5 * (style == "bare"), shadow=0)
    left, below = lot.randint(30, 90) * (style == "inset"), lot.randint(8, 50) * (style != "at the edge")
    band = Box(left, height - below - size - 2 * above, width - 2 * left, size + 2 * above)
    way, y = SECONDS * lot.randint(3 * size, 7 * size), band.y + above
    x = width + way // 5 if style == "late" else -lot.randint(0, 200)
    tags = rf"\q2\b{lot.choice([0, 1])}\clip({left},0,{width - left},{height})\move({x},{y},{x - way},{y})"
    news = lot.choice([" +++ ", "  •  ", "   |   "]).join(lot.choices(SENTENCES, k=14))
    event = f"Dialogue: {{}},0:00:00.00,0:00:{SECONDS:05.2f},letters,{{{{\\an7{{}}}}}}{{}}\n".format
    if style == "bare":
        return text + event(0, tags, news)
    part = panel(band, ground, lot.uniform(0.5, 0.85) if style == "translucent" else 1, "upright")
    return text + event(0, rf"\pos({part.x},{part.y}){part.tags}", part.body) + event(1, tags + ink_on(ground), news)


if __name__ == "__main__":
    main(__doc__, STYLES, script)
