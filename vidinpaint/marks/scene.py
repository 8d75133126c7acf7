"""`Scene`: frames with a mark, and what is known of the background under it."""

from dataclasses import dataclass

import numpy as np

from vidinpaint.marks.layers import Layer, Samples, fit_layer
from vidinpaint.marks.prediction import correlations, independent_frames, predict, prediction_error
from vidinpaint.marks.segmentation import eroded
from vidinpaint.marks.unblending import NOISE
from vidinpaint.numerics.morphology import dilate

_MIN_DEEP = 60  # inner pixels of a layer that are enough without those at its edges
_THIN = 0.08  # standard deviation of the opacity of a layer without inner pixels: its edges are soft


@dataclass(frozen=True, eq=False)
class Scene:
    """The frames, and what is known of the background under the mark.

    frames    float32 (T, h, w, 3): RGB in [0, 1]
    unknown   bool (h, w), True = the mark may change the pixel
    expected  float32 (T, h, w, 3): the predicted background
    variance  float32 (h, w): temporal variance of the background, mean of the channels
    error     float32 (h, w): mean square error of the prediction
    count     how many of the frames differ
    """

    frames: np.ndarray
    unknown: np.ndarray
    expected: np.ndarray
    variance: np.ndarray
    error: np.ndarray
    count: float

    def fit(self, core: np.ndarray, bright: bool, expected_opacity: tuple[float, float] | None = None) -> Layer:
        """The layer that covers the pixels bool (h, w) fully; see `fit_layer`."""
        deep = eroded(core)
        thick = np.count_nonzero(deep) >= _MIN_DEEP
        core = deep if thick else core
        samples = Samples(
            self.frames[:, core],
            self.expected[:, core],
            self.variance[core],
            self.error[core],
            np.nonzero(core)[1],
            0 if thick else _THIN,
            self.count,
            NOISE,
        )
        return fit_layer(samples, bright, expected_opacity)


def look(frames: np.ndarray, unknown: np.ndarray) -> Scene:
    """What the pixels around the unknown ones, bool (h, w), say of the background under them."""
    variance = predict(frames.var(axis=0)[None], unknown)[0].mean(axis=-1)
    error = prediction_error(frames, unknown) + np.float32(NOISE**2)
    count = independent_frames(correlations(frames, ~dilate(unknown, 2), NOISE))
    return Scene(frames, unknown, predict(frames, unknown), variance, error, count)
