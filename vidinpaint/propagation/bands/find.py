"""`find_bands`: whether the frames have bands, and how deep they are.

They would stop at a mask, pass for shadows, and mislead the flow. A wave in the mean brightness of the lines is only a
suspicion, and costs next to nothing. It is fitted to how the same places of the scene change in some pairs of frames,
and must explain most of that. The lines are rows, or columns in a clip that was turned.
"""

from collections.abc import Sequence

import numpy as np

from vidinpaint.numerics.channels import channel_mean
from vidinpaint.numerics.threads import in_threads
from vidinpaint.propagation.bands.bands import Bands
from vidinpaint.propagation.bands.line_changes import line_changes, logarithms
from vidinpaint.propagation.bands.wave import Wave, strongest_wave
from vidinpaint.propagation.exposure_change import Motion, Thumbnail

MIN_FRAMES, MIN_LINES = 10, 24
SUSPECT, EXPLAINED = 0.12, 0.4  # the wave's share of the changes of the mean brightness, and of those along the motion
MIN_PASSING = (
    1.0  # bands that pass a line in all the frames; a part of one fits a cloud's shadow or a tilt just as well
)
PAIRS, TURN, FARTHEST = 12, 1 / 8, 6  # pairs of frames; cycles of the wave between them, and frames at most
MIN_DEPTH = 0.008  # standard deviation of the light's logarithm; less does not show
NOISE, ROUNDS = 0.01, 4  # residual of a logarithm at which a line counts half; rounds of reweighting
DAMPING = 0.003  # relative weight of "no bands": where nothing changes, there are none


def find_bands(small: Sequence[Thumbnail], motion: Motion) -> Bands | None:
    """Those in the thumbnails of consecutive frames; None unless there clearly are any."""
    if len(small) < MIN_FRAMES or min(small[0].known.shape) < MIN_LINES:
        return None
    brightness = logarithms(np.stack([channel_mean(one.pixels) for one in small]))
    for axis in (0, 1):
        changes = np.diff(brightness.mean(2 - axis), axis=0)
        wave, share = strongest_wave(changes)
        is_suspect = share > SUSPECT and abs(wave.per_frame) * len(small) >= MIN_PASSING
        light = _light(wave, small, axis, motion) if is_suspect else None
        if light is not None and light.std() > MIN_DEPTH:
            return Bands(np.expand_dims(np.exp(light.min() - light), 2 - axis).astype(np.float32))
    return None


def _light(wave: Wave, small: Sequence[Thumbnail], axis: int, motion: Motion) -> np.ndarray | None:
    """float64 (T, n, 3): its logarithm in each line; None if the wave explains too little."""
    distance = int(min(np.ceil(TURN / abs(wave.per_frame)), FARTHEST))

    def equations(t: int) -> tuple[np.ndarray, np.ndarray]:
        """Without their means, which a change of exposure has, too."""
        early, late = (np.ascontiguousarray(small[each].with_known.swapaxes(0, axis)) for each in (t, t + distance))
        first, second, change = line_changes(early, late, motion)
        terms = wave.terms(t + distance, second) - wave.terms(t, first)
        return (terms - terms.mean(0), change - change.mean(0)) if len(first) else (terms, change)

    firsts = np.unique(np.linspace(0, len(small) - 1 - distance, PAIRS).astype(int)).tolist()
    terms, changes = map(np.concatenate, zip(*in_threads(equations, firsts)))
    if len(terms) < MIN_LINES:
        return None
    weights = _fitted(terms, changes)
    left, given = (np.abs(each).mean() for each in (changes - terms @ weights, changes))
    if left >= (1 - EXPLAINED) * given:
        return None
    frames, lines = np.ogrid[: len(small), : small[0].known.shape[axis]]
    return np.asarray(wave.terms(frames, lines) @ weights)


def _fitted(terms: np.ndarray, changes: np.ndarray) -> np.ndarray:
    """float64 (K, 3): the weights of terms (N, K) that give changes (N, 3), by reweighted least squares."""
    trust = np.ones((len(terms), 1))
    for _ in range(ROUNDS):
        normal = terms.T @ (trust * terms) + DAMPING * trust.sum() * np.eye(terms.shape[1])
        weights = np.linalg.solve(normal, terms.T @ (trust * changes))
        trust = 1 / (1 + np.square((changes - terms @ weights) / NOISE).mean(1, keepdims=True))
    return np.asarray(weights)
