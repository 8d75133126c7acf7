"""`Ticker`: the parts of a line that run through one row, one behind the other."""

from collections.abc import Iterator
from dataclasses import dataclass

import numpy as np

from vidinpaint.core.ranges import Range
from vidinpaint.core.window import Box
from vidinpaint.detection.text.moving import LONGEST, Chain

AS_FAST = 0.15  # by which the speeds of its parts are found to differ
RECENT = 20  # parts of a ticker, of which one is still seen when the next one appears
LEVEL = 0.4  # heights of a line, by which the middles of its parts differ


@dataclass(frozen=True, eq=False)
class Ticker:
    """chains: its parts, in the order in which they appear."""

    chains: list[Chain]

    def frames(self) -> Range:
        """From the first sampled frame that shows it to the last one."""
        return self.chains[0].frames()[0], max(chain.frames()[1] for chain in self.chains)

    def row(self) -> Box:
        """Where its letters are seen."""
        boxes = [box for chain in self.chains for _, box in chain.places]
        left, right = min(box.x for box in boxes), max(box.x + box.width for box in boxes)
        top, bottom = np.median([(box.y, box.y + box.height) for box in boxes], axis=0).round().astype(int).tolist()
        return Box(left, top, right - left, bottom - top)

    def missed(self, width: int) -> Iterator[Chain]:
        """Short parts between the others, and those that leave the frame as it begins or enter as it ends.

        width  of the frame
        """
        (first, stop), row = self.frames(), self.row()
        speed = float(np.median([chain.velocity[0] for chain in self.chains]))
        places = (chain.places[0] for chain in self.chains)
        spans = [(box.x - speed * frame, box.x + box.width - speed * frame) for frame, box in places]  # along the line
        edges = [x - speed * frame for x in (0, width) for frame in (first, stop - 1)]
        end = min(edges)
        for left, right in [*sorted(spans), (max(edges),) * 2]:
            if 0 < left - end < LONGEST * row.height:
                frame = int(np.clip((width - left - end) / (2 * speed), first, stop - 1))  # most in the middle
                gap = Box(round(end + speed * frame), row.y, round(left - end) + 1, row.height)
                box = gap.expanded(row.height, 0, width, row.y + row.height)  # with letters that tell the style
                yield Chain([(frame, box)], self.chains[0].confidence, shared=(speed, 0.0), guessed=True)
            end = max(end, right)


def tickers_among(chains: list[Chain]) -> list[Ticker]:
    """All lines that move sideways, as tickers; one may have a single part."""
    groups: list[list[Chain]] = []
    for chain in sorted(chains, key=Chain.frames):
        if chain.is_sideways:
            group = next((group for group in groups if any(_follows(chain, one) for one in group[-RECENT:])), None)
            if group is None:
                groups.append([chain])
            else:
                group.append(chain)
    return [Ticker(group) for group in groups]


def _follows(chain: Chain, other: Chain) -> bool:
    """Whether a line runs in the row of an earlier one that is still seen, and as fast."""
    (first, box), (last, row) = chain.places[0], other.places[-1]
    is_level = abs(box.y + box.height / 2 - row.y - row.height / 2) < LEVEL * row.height
    return first <= last and is_level and abs(chain.velocity[0] / other.velocity[0] - 1) < AS_FAST
