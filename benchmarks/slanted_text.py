"""How well `--mask text` finds text that is tilted or stands in columns. It is drawn by libass.

    python benchmarks/slanted_text.py [--shared ../shared] [--styles tilted,columns] [--seed 0] [CLIP ...]

The figures are those of `animated_captions.py`. `columns` needs a font with Chinese characters.
"""

import random
from itertools import pairwise

from animated_captions import HEAD, POP, SENTENCES, TIMES, main

DEGREES = {"slightly": (2, 8), "steep": (35, 80), "sideways": (90, 90), "columns": (0, 0)}
STYLES = "slightly", "tilted", "steep", "sideways", "two lines", "on a panel", "pop", "fade", "columns"
VERSES = "春眠不觉晓", "处处闻啼鸟", "夜来风雨声", "花落知多少", "床前明月光疑是地上霜", "举头望明月低头思故乡"
TAGS = {"on a panel": r"\3c&H3030D0&\bord10\shad0", "pop": POP, "fade": r"\fad(300,300)"}


def script(style: str, width: int, height: int, lot: random.Random) -> str:
    """Two captions, one after the other, each at a place and an angle of its own."""
    font, outline = lot.choice(["DejaVu Sans", "Liberation Sans", "Liberation Serif"]), lot.choice([0, 2, 3])
    size = lot.randint(30, 44)
    text = HEAD.format(width=width, height=height, font=font, size=size, outline=outline, shadow=2 * (not outline))
    for start, stop in pairwise(TIMES):
        x, y = lot.randint(200, width - 200), lot.randint(200, height - 200)
        degrees = lot.choice([-1, 1]) * lot.uniform(*DEGREES.get(style, (8, 35)))
        lines = [(x, r"\N".join(lot.sample(SENTENCES, 1 + (style == "two lines"))))]
        if style == "columns":
            verses = lot.sample(VERSES, lot.randint(1, 2))
            lines = [(x - round(1.3 * size * number), r"\N".join(verse)) for number, verse in enumerate(verses)]
        for x, words in lines:
            tags = rf"\q2\pos({x},{y})\frz{degrees:.1f}{TAGS.get(style, '')}"
            look = "box" if style == "on a panel" else "letters"
            text += f"Dialogue: 0,0:00:{start:05.2f},0:00:{stop:05.2f},{look},{{{tags}}}{words}\n"
    return text


if __name__ == "__main__":
    main(__doc__, STYLES, script)
