"""`Sighting`: in which frames a steady thing shows, and what it does when the masks pass."""

import numpy as np

from vidinpaint.detection.marks.statistics import gradient
from vidinpaint.numerics.morphology import bounding_box, changed

SHOWN = 0.6  # share of its gradients from which on a frame shows a thing
WHOLE, GONE = 0.85, 0.35  # the same where all of it shows, and none
FADE = 3  # frames before and after its beginning or end between which it goes from one to the other
LONG = 48  # frames; what a camera follows does not stay exactly in place for so many
MOST_MASKED = 0.9  # share of it: what the masks cover more of is meant to go
UNDER = 0.1  # share of it that the masks cover at some time, if they pass it


class Sighting:
    """Of the thing with the gradients float32 (2, h, w), which the picture with the number `seen` shows.

    pictures uint8 (T, h, w); masks bool (T, h, w), True = the object

    frames  those around that picture that show it
    """

    def __init__(self, template: np.ndarray, pictures: np.ndarray, masks: np.ndarray, seen: int) -> None:
        box = bounding_box(np.asarray(template.any(0)))
        assert box
        region = box.expanded(1, 1, *pictures.shape[:0:-1]).slices
        template, self._masks = template[:, *region], masks[:, *region]
        self._energy = np.square(template).sum(0)
        alike = np.stack([(gradient(picture[region]) * template).sum(0) for picture in pictures])
        self._alike = np.minimum(alike, self._energy)
        self._shares = self._alike.sum((1, 2)) / self._energy.sum()
        gone = np.flatnonzero(self._shares < SHOWN)
        self.frames = slice(int(gone[gone < seen].max(initial=-1)) + 1, int(gone[gone > seen].min(initial=len(alike))))
        self._seen = seen

    def is_hidden(self) -> bool:
        """Whether the object hides it while the rest of it shows: then it belongs to the scene."""
        return self._share(self._masks & self._rest_shows()[:, None, None]) < SHOWN

    def is_meant_to_go(self) -> bool:
        """Whether the masks cover nearly all of it, or stay on a part of it."""
        masks = self._masks[self.frames]
        masked = (self._energy * masks).sum((1, 2)).mean() / self._energy.sum()
        return bool(masked > MOST_MASKED or (masked > UNDER and changed(masks)[masks.any((1, 2))].mean() < 0.5))

    def lasts(self) -> bool:
        """Whether it shows for long, or in all pictures."""
        return self.frames.stop - self.frames.start >= min(LONG, len(self._shares))

    def comes_at_once(self) -> bool:
        """Whether it appears or vanishes within a few frames, beside the masks, as a subtitle does."""
        start, stop = self.frames.start, self.frames.stop
        ends = (start - FADE, start + FADE), (stop - 1 + FADE, stop - 1 - FADE)
        inside = np.clip(ends, 0, len(self._shares) - 1)
        return any(self._beside(without) < GONE and self._beside(within) > WHOLE for without, within in inside)

    def is_in_front(self) -> bool:
        """Whether a part of it shows under the masks, as long as the rest does: a part of the object would move on."""
        part = self._masks[self._seen]
        if (self._energy * part).sum() < UNDER * self._energy.sum():
            return False
        return self._share(part & self._rest_shows()[:, None, None]) > WHOLE

    def _rest_shows(self) -> np.ndarray:
        """bool (T,): whether it shows beside the masks."""
        return np.array([self._beside(t) > SHOWN for t in range(len(self._masks))])

    def _beside(self, t: int) -> float:
        """The share of its gradients beside the masks that a frame shows; NaN if there are none."""
        expected = self._energy[~self._masks[t]].sum()
        return float(self._alike[t][~self._masks[t]].sum() / expected) if expected else np.nan

    def _share(self, where: np.ndarray) -> float:
        """The same for some pixels of all frames, bool (T, h, w) within its box."""
        expected = (self._energy * where).sum()
        return float((self._alike * where).sum() / expected) if expected else np.nan
