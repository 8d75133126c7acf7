"""`Roll`: lines that move up or down together; `rolls_among` groups them."""

from dataclasses import dataclass
from functools import cached_property

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.detection.text.moving import Chain
from vidinpaint.detection.text.probability_map import Found

AS_FAST = 0.1  # by which the speeds of its lines are found to differ
LINES = 2  # from which there may be more


@dataclass(frozen=True, eq=False)
class Roll:
    """chains: the lines that were followed, in the order in which they appear; height: of the frame."""

    chains: list[Chain]
    height: int

    @cached_property
    def speed(self) -> float:
        """Pixels per frame downwards, fitted to the places of all lines."""
        places = [np.array([(frame, box.y) for frame, box in chain.places], float) for chain in self.chains]
        time, way = np.concatenate([one - one.mean(0) for one in places]).T
        return float(time @ way / (time @ time))

    @property
    def passage(self) -> float:
        """Frames in which a line crosses the picture."""
        return self.height / abs(self.speed)

    def frames(self) -> Range:
        """From the first sampled frame that shows a line to the last one."""
        return self.chains[0].frames()[0], max(chain.frames()[1] for chain in self.chains)

    def way(self, frames: int) -> int:
        """Pixels that it moves downwards in so many frames."""
        return round(self.speed * frames)

    def chain(self, line: Found, frame: int) -> Chain:
        """A line that is at this place in a frame, from when it has entered the picture until it begins to leave."""
        box, (start, stop) = line.box, self.frames()
        ends = (frame + (y - box.y) / self.speed for y in (0, self.height - box.height))
        times = sorted({int(np.clip(round(end), start, stop - 1)) for end in ends})
        places: list[tuple[int, Box]] = [(time, box.moved(0, self.way(time - frame))) for time in times]
        return Chain(places, line.score, shared=(0.0, self.speed))


def rolls_among(chains: list[Chain], height: int) -> list[Roll]:
    """height: of the frame."""
    groups: list[list[Chain]] = []
    for chain in sorted(chains, key=Chain.frames):
        if not chain.is_sideways:
            group = next((group for group in groups if _follows(chain, group[-1], height)), None)
            if group is None:
                groups.append(group := [])
            group.append(chain)
    return [Roll(group, height) for group in groups if len(group) >= LINES]


def _follows(chain: Chain, earlier: Chain, height: int) -> bool:
    """Whether a line is as fast as an earlier one, and less than a picture's height behind it."""
    speed = earlier.velocity[1]
    return (
        abs(chain.velocity[1] / speed - 1) < AS_FAST and (chain.frames()[0] - earlier.frames()[1]) * abs(speed) < height
    )
