"""Where the fields of a frame lie in its planes: in every second row of each, that of the chroma, too."""

from vidinpaint.core.window import Box

ALIGNED = 8  # pixels that hold whole blocks of chroma of both fields, in any format


def second_rows(delay: float) -> slice:
    """The rows of the later field; delay: time from the even rows to the odd ones, not 0."""
    return slice(int(delay > 0), None, 2)


def around(box: Box, margin: int, shape: tuple[int, ...]) -> Box:
    """A box with a margin in a frame of the shape (H, W); it begins with an even row of every plane."""
    box = box.expanded(margin, margin, shape[1], shape[0])
    return box.union(Box(box.x - box.x % ALIGNED, box.y - box.y % ALIGNED, 1, 1))
