"""How well `--mask text` finds rolling credits, and comments that fly across the picture. They are drawn by libass.

    python benchmarks/rolling_text.py [--shared ../shared] [--styles centred,comments] [--seed 0] [CLIP ...]

The figures are those of `animated_captions.py`.
"""

import random
from collections.abc import Iterator

from animated_captions import HEAD, SENTENCES, main

STYLES = "centred", "two columns", "outlined", "dark", "comments"
SECONDS = 3
ROLES = "Director", "Producer", "Camera", "Editor", "Music by", "Sound", "Costumes", "Casting", "Key grip"
NAMES = "Anna Berg", "JOHN MILLER", "Maria Lopez", "Ken Tanaka", "OLU ADEYEMI", "Priya Nair", "Li Wei", "Eva Novak"
COMMENTS = *SENTENCES, "wow", "first", "so good", "233333", "here we go", "LOL", "who came back today?"
COLOURS = *["FFFFFF"] * 4, "00FFFF", "0000FF", "FFFF00", "00C000"  # blue, green, red


def rolling(style: str, width: int, height: int, size: int, lot: random.Random) -> Iterator[str]:
    way, y = SECONDS * lot.uniform(2, 5) * size, lot.uniform(0, 0.7) * height
    ink = r"\1c&H101010&" * (style == "dark") + rf"\b{lot.choice([0, 1])}"
    columns = [(5, 0, ROLES + NAMES)] if style == "centred" else [(6, -size, ROLES), (4, size, NAMES)]
    while y < height + way + size:
        for alignment, aside, words in columns:
            x = width // 2 + aside
            yield rf"{{\an{alignment}{ink}\move({x},{y:.1f},{x},{y - way:.1f})}}{lot.choice(words)}"
        y += size * lot.choice([1.3, 1.3, 1.3, 2.6])


def comments(width: int, size: int, lot: random.Random) -> Iterator[str]:
    """Each has a speed of its own, and none overtakes another one."""
    for row in range(6):
        x, y, way = lot.randint(-100, 300), round(size * (1 + 1.25 * row)), SECONDS * lot.uniform(150, 220)
        while x < width + way:
            words, ink = lot.choice(COMMENTS), rf"\1c&H{lot.choice(COLOURS)}&\b0"
            yield rf"{{\q2\an4{ink}\move({x},{y},{x - way:.0f},{y})}}{words}"
            x, way = x + len(words) * size // 2 + lot.randint(40, 350), way * lot.uniform(0.85, 1)


def script(style: str, width: int, height: int, lot: random.Random) -> str:
    font, size = lot.choice(["DejaVu Sans", "Liberation Sans", "Liberation Serif"]), lot.randint(22, 32)
    outline, shadow = style in {"outlined", "comments"}, lot.choice([0, 1]) * (style != "dark")
    text = HEAD.format(width=width, height=height, font=font, size=size, outline=int(outline), shadow=shadow)
    lines = comments(width, size, lot) if style == "comments" else rolling(style, width, height, size, lot)
    return text + "".join(f"Dialogue: 0,0:00:00.00,0:00:{SECONDS:05.2f},letters,{line}\n" for line in lines)


if __name__ == "__main__":
    main(__doc__, STYLES, script)
