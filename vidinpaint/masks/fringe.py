"""`fringe_width`: how far an object reaches past its mask, into the fringe of mixed colours around it.

A fringe that is propagated under the mask shows as a ghost of what was removed. Three measures find it. First, the edge
of the object runs along the border of the mask, so that the frame changes more across the border than along it; around
generous masks, or masks placed anywhere, both changes are alike (ratios of 0.6 to 1.5 in the development clips, 2.4 in
the first pixel around tight outlines of people). Second, the colour of the pixel beside the border lies between those
inside and outside, which it does not beside a box of uniform colour; or that pixel belongs to a contour. Third, the
first measure holds all around the mask, also if strong and faint edges count alike: one strong line of the scene may
run along a mask by chance.
"""

import numpy as np

from vidinpaint.masks.border import Frames, summed

MAX_WIDTH = 5  # pixels of fringe
MIN_EDGE = 1.5  # a fringe has at least this ratio of change across to along the border, relative to farther out
MIN_MIXTURE = 0.14  # and at least this share of the inner colour in the pixel beside the border
MIN_SHARP_MIXTURE = 0.07
"""Or this share, see `Border.sharp_mixture`. Of cases below `MIN_MIXTURE`, it was reached by all 45 exact masks of
sharp objects, by 4 of 163 areas that were painted over, and by none of 231 marks that were wholly masked."""
MIN_CONTOUR = 2.0
"""Or both ratios in the second pixel, which a dark contour or a bright rim has though it is no mixture: 193 of 198 such
cases. Imposed masks had at most 1.6; 12 of 134 areas that were painted over and then compressed had more."""
MIN_ALL_AROUND = 1.55
"""The ratio of `MIN_EDGE` where all edges count alike: 1.6 to 3.7 around seven objects, wherever the other measures
found a fringe; at most 1.54 around 160 imposed masks, of which these took five for outlines."""
MIN_ACROSS = 0.45
"""Share of the change that runs across the border on the second weakest side: at least .55 around 442 outlines, and at
most .42 around 32 of 33 resting masks that seemed to have a fringe by chance."""
MAX_FRAMES = 12  # frames that are measured


def frames_to_measure(masks: np.ndarray) -> list[int]:
    """Indices of at most MAX_FRAMES frames for `fringe_width`, evenly spread over those with a mask."""
    partly = np.flatnonzero(masks.any((1, 2)) & ~masks.all((1, 2)))
    return [int(t) for t in partly[np.linspace(0, len(partly) - 1, min(MAX_FRAMES, len(partly))).astype(int)]]


def fringe_width(frames: Frames, masks: np.ndarray | Frames, block: int = 1) -> int:
    """Width in pixels, 0 to MAX_WIDTH + 1 blocks, of the zone around the masks that is not clean background.

    frames  float32 (H, W, 3) in [0, 1], one for each mask
    masks   bool (T, H, W), True = inpaint
    block   see `summed`. Default: 1
    """
    measured = summed(lambda border: (border.gradients(),), frames, masks, block)
    if not measured:
        return 0
    (gradients,) = measured
    edges = _ratio(*gradients[:2]) > MIN_EDGE
    width = MAX_WIDTH if edges.all() else int(np.argmin(edges))
    all_around = _ratio(*gradients[2:])[0] > MIN_ALL_AROUND
    is_fringe = (
        width and all_around and (mixes_across_border(frames, masks, block) or _has_contour(frames, masks, block))
    )
    return block * (width + 1) if is_fringe else 0


def mixes_across_border(frames: Frames, masks: np.ndarray | Frames, block: int) -> bool:
    """Whether the second measure holds, as it does not around an area that was painted over; see `fringe_width`."""
    measured = summed(lambda border: (border.mixture(), border.sharp_mixture()), frames, masks, block)
    return any(part > least * whole for (part, whole), least in zip(measured, (MIN_MIXTURE, MIN_SHARP_MIXTURE)))


def _has_contour(frames: Frames, masks: np.ndarray | Frames, block: int) -> bool:
    """Whether the first measure holds between pixels outside the masks."""
    (gradients,) = summed(lambda border: (border.in_grey().gradients(),), frames, masks, block)
    return bool(min(_ratio(*gradients[:2])[1], _ratio(*gradients[2:])[1]) > MIN_CONTOUR)


def has_edge_on_most_sides(frames: Frames, masks: Frames) -> bool:
    """Whether an edge runs along more than half of the sides of the masks; the arguments are those of `fringe_width`.

    A line of the scene that runs along a resting mask does so in every frame, and on plain ground nothing outweighs it.
    """
    measured = summed(lambda border: (border.sides(),), frames, masks, 1)
    pixels, across = measured[0] if measured else np.zeros((2, 4))
    return bool(2 * np.count_nonzero(across > MIN_ACROSS * pixels) > np.count_nonzero(pixels))


def _ratio(across: np.ndarray, along: np.ndarray) -> np.ndarray:
    """float64 (MAX_WIDTH,): change across to along the border near it, relative to that farther out."""
    ratio = across / np.maximum(along, 1e-6)
    return np.asarray(ratio[:MAX_WIDTH] / max(float(ratio[MAX_WIDTH + 1 :].mean()), 0.5))
