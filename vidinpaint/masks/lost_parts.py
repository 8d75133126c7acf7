"""`lost_ranges`: frames whose masks lack one of several objects, or a large part of one, for a moment.

It would flash up there, and be propagated into the frames around. The masked area falls at once and soon comes back;
unlike where something passes in front, flow still finds that part.
"""

from collections.abc import Iterator, Sequence

import numpy as np

from vidinpaint.core.ranges import Range, merged
from vidinpaint.masks.carrying import Motion, ReadGrey, carried, flow_error, reduced, small
from vidinpaint.masks.masks import Masks
from vidinpaint.masks.missing import LONGEST
from vidinpaint.numerics.morphology import dilate

MIN_FALL, MIN_RATIO = 0.08, 3.0  # of the masked area; relative to its usual change from frame to frame
MOST = 0.5  # of that fall: so much comes back at once, and so much is found by flow
MAX_ERROR = 0.4  # of that flow, relative to the contrast of the part; limbs that move fast or are hidden have more
DRIFT = 2  # small pixels by which a mask that is carried along may miss the next one


def lost_ranges(masks: Masks, shots: Sequence[Range], grey: ReadGrey, motion: Motion) -> tuple[Range, ...]:
    """Half-open, within shots; grey and motion: see `vidinpaint.masks.carrying`."""
    dips = (dip for shot in shots for dip in _dips(masks, *shot))
    return merged(dip for dip in dips if _is_still_there(masks, dip[0], grey, motion))


def _dips(masks: Masks, start: int, stop: int) -> Iterator[Range]:
    shares = np.array([masks.share(frame) for frame in range(start, stop)])
    falls = -np.diff(shares, prepend=shares[0])
    for at in np.flatnonzero((falls > MIN_FALL * (shares + falls)) & (shares > 0)).tolist():
        usual = np.median(np.abs(falls[max(1, at - LONGEST) : at + LONGEST]))
        rises = np.flatnonzero(-falls[at : at + LONGEST + 1] > MOST * falls[at])
        if falls[at] > MIN_RATIO * usual and len(rises):
            yield start + at, start + at + int(rises[0])


def _is_still_there(masks: Masks, frame: int, grey: ReadGrey, motion: Motion) -> bool:
    """Whether a frame shows what its mask has lost since the one before."""
    last, picture = map(small, grey(frame - 1, frame + 1))
    before, own = masks.read(frame - 1, frame + 1)
    whole, kept = reduced(before, last), carried(own, [picture, last], motion)[0]
    lost = whole * ~dilate(kept > 0.5, DRIFT)
    if lost.mean() < MOST * (masks.share(frame - 1) - masks.share(frame)):
        return False
    return flow_error(lost, last, picture, motion) <= MAX_ERROR * float(last[lost > 0].std())
