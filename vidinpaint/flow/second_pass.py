"""`needs_second_pass`: whether flow gains from being estimated again, on a draft of the result.

It does where some of the completed flow contradicts itself: behind the masks something moves in a way that its
surroundings do not show. Under masks that move, 7 of 7 such cases gained, .4 dB in the mean and 5 % of the deep
feature distance. Under masks that stay, the draft is more of a guess, and gains less often.
"""

import numpy as np

from vidinpaint.core.flow_pair import FlowPair

MIN_INCONSISTENT, MIN_INCONSISTENT_STAYING = 0.015, 0.05  # of the masked pixels; the same under masks that stay


def needs_second_pass(flow: FlowPair, masks: np.ndarray, follows: bool) -> bool:
    """masks bool (T, H, W), True = unknown, of the size of the flow; follows: whether they change like an object's."""
    hidden = masks[:-1]
    least = MIN_INCONSISTENT if follows else MIN_INCONSISTENT_STAYING
    return bool(np.count_nonzero(flow.forward_error[hidden] > 1) > least * np.count_nonzero(hidden))
