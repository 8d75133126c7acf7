"""`Evidence`: all that tells of the picture under a mark; the network for restoration sees nothing else."""

from collections.abc import Callable

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.motion_prediction import BEST, UNKNOWN, predict_along_motion
from vidinpaint.marks.template import Template
from vidinpaint.marks.template_error import template_error
from vidinpaint.numerics.channels import pixels_where
from vidinpaint.numerics.laplace import ROUGH, interpolate_in_place, smooth_interpolation
from vidinpaint.numerics.threads import copied, in_threads, stacked

FindFlow = Callable[[np.ndarray, np.ndarray], tuple[np.ndarray, np.ndarray]]
"""As `vidinpaint.flow.interface.FlowMethod.estimate`: forward and backward flow of frames, in the wanted pairs."""

ESTIMATES, CHANNELS = 7, 31
INDEPENDENT = np.float32(0.4)  # part of the variance of un-blended pixels that differs from frame to frame
LEAST_ERROR = np.float32(0.004)  # standard deviation of what even the true template leaves: compression changes it


class Evidence:
    """Of consecutive frames.

    marked     float32 (T, h, w, 3), RGB in [0, 1]: as they were read
    unblended  the same, and
    deviation  float32 (T, h, w), as `unblending.unblend` returns them
    find_flow  None if the picture behind the mark rests

    Its `frames` are the un-blended ones without the `template_error`, and interpolated where nothing is known.
    """

    def __init__(
        self,
        marked: np.ndarray,
        unblended: np.ndarray,
        deviation: np.ndarray,
        template: Template,
        find_flow: FindFlow | None,
    ) -> None:
        changed = deviation > 0
        usual = template.means.clean if template.means else np.float32(0)
        frames = stacked(lambda frame: _completed(*frame, usual), zip(unblended, deviation))
        expected = template.means.deviation if template.means else template.deviation
        error, flows = np.zeros_like(frames[0]), list[np.ndarray | None]([None, None])
        if find_flow and len(frames) > 1:
            forward, backward = find_flow(frames, np.ones(len(frames) - 1, bool))
            error = template_error(frames, (expected + LEAST_ERROR) * changed.any(0), forward, backward)
            for frame, where in zip(frames, changed):
                cv2.subtract(frame, error, frame, where.view(np.uint8))
            flows = [backward, forward[::-1]]
        variance = np.clip(INDEPENDENT * deviation**2, BEST, UNKNOWN)
        ways = zip((frames, frames[::-1]), (variance, variance[::-1]), flows)
        (earlier, of_earlier), (later, of_later) = in_threads(lambda way: predict_along_motion(*way), ways)
        smooth, mean = copied(frames), frames.mean(0)
        interpolate_in_place(smooth, changed, ROUGH)
        self.frames = frames
        self._changing = frames, earlier, later[::-1], smooth, marked, of_earlier, of_later[::-1], variance, changed
        self._lasting = mean, smooth.mean(0) - mean, error, template.alpha, template.deviation, expected

    def of_frame(self, t: int, box: Box) -> np.ndarray:
        """float32 (h, w, `CHANNELS`) of a part of a frame.

        0 to 2    the un-blended frame, without the `template_error`
        3 to 23   by how much `ESTIMATES` others differ from it: the predictions from earlier and from later frames, the
                  interpolation from beside the mark, the marked frame, the mean of the frames; the mean of that
                  interpolation over time, and the error
        24 to 26  the weights of the two predictions in their average with the frame, and its standard deviation
        27 to 30  1 where the mark changes it; the opacity, its deviation, and that of the template as a whole
        """
        frame, earlier, later, smooth, marked, of_earlier, of_later, variance, changed = (
            one[t, *box.slices] for one in self._changing
        )
        mean, *lasting, alpha, of_alpha, expected = (one[box.slices] for one in self._lasting)
        total = of_earlier + of_later + 1 / variance
        pictures = frame, earlier, later, smooth - frame, marked - frame, mean - frame, *lasting
        planes = of_earlier / total, of_later / total, np.sqrt(variance), changed, alpha, of_alpha, expected
        channels = [picture[..., k] for picture in pictures for k in range(3)]
        return np.stack([*channels, *planes]).transpose(1, 2, 0)  # planar in memory, as the network takes it


def _completed(frame: np.ndarray, deviation: np.ndarray, usual: np.ndarray | np.float32) -> np.ndarray:
    """Where the deviation is infinite, the difference from the usual picture is interpolated."""
    if not (lost := np.isinf(deviation)).any():
        return frame
    return pixels_where(lost, usual + smooth_interpolation((frame - usual)[None], lost[None], ROUGH)[0], frame)
