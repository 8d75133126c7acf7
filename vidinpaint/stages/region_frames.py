"""`RegionFrames`: the frames of a region of the masks, with some background around it."""

from collections.abc import Sequence
from dataclasses import dataclass

import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.marks.estimated_mark import FRAMES, MARGIN, choose_frames
from vidinpaint.masks.regions import Region
from vidinpaint.planning.timeline import Timeline
from vidinpaint.video.kept_frames import KeptFrames
from vidinpaint.video.pixels.colour import rgb_from_planes
from vidinpaint.video.readers import Reader


@dataclass(frozen=True, eq=False)
class RegionFrames:
    """How the frames of a region are read, as they are stored; they are counted from the region's first.

    kept  reads them instead, see `frames_to_share`. Default: None
    """

    reader: Reader
    timeline: Timeline
    region: Region
    kept: KeptFrames | None = None

    @property
    def box(self) -> Box:
        """The region with `MARGIN` pixels around it."""
        return self.region.box.expanded(MARGIN, MARGIN, self.reader.info.width, self.reader.info.height)

    @property
    def given(self) -> np.ndarray:
        """bool (h, w): the mask of the region, in the box."""
        given = np.zeros((self.box.height, self.box.width), bool)
        given[self.region.box.within(self.box).slices] = self.region.mask
        return given

    @property
    def shots(self) -> tuple[tuple[int, int], ...]:
        """Those of the region's frames."""
        start, stop = self.region.start, self.region.stop
        return tuple(
            (max(first, start) - start, min(last, stop) - start)
            for first, last in self.timeline.shots
            if first < stop and start < last
        )

    def read(self, numbers: Sequence[int]) -> np.ndarray:
        """float32 (n, h, w, 3) RGB in [0, 1]: some frames of the box."""
        return self._read(numbers, self.box)

    def whole_means(self, count: int, frames: int) -> np.ndarray:
        """float32 (count, H, W, 3), or fewer: of so many parts of the time, the mean of up to so many whole frames."""
        chosen = np.array(choose_frames(self.shots, len(self.region), FRAMES))
        chosen = np.unique(chosen[np.linspace(0, len(chosen) - 1, count * frames).round().astype(int)])
        whole = Box(0, 0, self.reader.info.width, self.reader.info.height)
        return np.stack(
            [self._read(part.tolist(), whole).mean(0) for part in np.array_split(chosen, count) if part.size]
        )

    def _read(self, numbers: Sequence[int], box: Box) -> np.ndarray:
        read = (self.kept or KeptFrames(self.reader, self.timeline.pts)).read
        frames = [self.region.start + number for number in numbers]
        return np.concatenate([rgb_from_planes(read(frame, frame + 1), box) for frame in frames])

    def frames_to_share(self) -> KeptFrames:
        """Keeps the frames from which a mark is estimated, for all regions with the same beginning and end."""
        chosen = choose_frames(self.shots, len(self.region), FRAMES)
        return KeptFrames(self.reader, self.timeline.pts, (self.region.start + number for number in chosen))
