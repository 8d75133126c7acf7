"""`bridge_lines`: a straight line that goes into a mask and comes out on its other side is drawn through it first.

Thin lines, such as wires or the marks on a court, vanish at the coarse sizes at which patches find their structure, and
long edges sag. So segments are detected around the mask (von Gioi et al. 2012, LSD: a Line Segment Detector). Where two
lie on one line and look alike in cross-section, the one cross-section fades into the other, and counts as known from
then on. After Sun, Yuan, Jia, Shum 2005, Image Completion with Structure Propagation, where a person draws the lines.
"""

from collections.abc import Iterator
from typing import NamedTuple

import cv2
import numpy as np

from vidinpaint.inpainters.exemplar.line_guide import THIN
from vidinpaint.numerics.laplace import push_pull
from vidinpaint.numerics.morphology import dilate, distance_outside

SHORTEST = 7  # pixels of a segment
NEAR = 8  # pixels between its end and the mask
SAMPLES = 64  # places along it that tell where it enters the mask
MIN_GAP, MAX_GAP = 20, 3.0  # pixels, fewer of which patches bridge better; and times the length of both segments
ASIDE = 1.5  # pixels by which their ends may lie beside one line
MIN_HIDDEN = 0.5  # share of a bridge that lies in the mask
ROUNDING = 0.7  # grey levels that the detector takes for noise; on a clean surface, a faint line is well seen
MIN_CONTRAST = 0.005  # standard deviation of a cross-section
MAX_UNLIKE, MAX_ROUGH = 0.8, 0.4
"""Squared difference of the two cross-sections, and variance along the line, relative to the variance across it."""
ALONG, ACROSS = np.arange(2, 18), np.arange(-4, 5)  # pixels of a strip, from the end of a segment backwards
HALF_WIDTH = 3  # pixels that are drawn to each side of a line


class _Bridge(NamedTuple):
    """Its ends, as complex numbers x + iy, and the strips behind them, float32 (2, len(ALONG), len(ACROSS), 3)."""

    start: complex
    end: complex
    strips: np.ndarray

    @property
    def sections(self) -> np.ndarray:
        """The cross-sections near both ends, (2, len(ACROSS), 3)."""
        return np.asarray(self.strips[:, : len(ALONG) // 2].mean(1))

    @property
    def variance(self) -> float:
        return float(self.sections.var(1).mean())


def bridge_lines(image: np.ndarray, mask: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """A copy of the image with the lines drawn, and the part of the mask that is left, which may be empty.

    image float32 (H, W, 3) RGB in [0, 1]; mask bool (H, W), True = inpaint. Thin masks stay as they are.
    """
    image, mask = image.copy(), mask.copy()
    if distance_outside(mask).max() > THIN:
        smooth = push_pull(image, ~mask)
        bridges = (_Bridge(*ends, _strips(smooth, *ends)) for ends in _gaps(_segments(smooth, mask)))
        for bridge in sorted((one for one in bridges if _is_likely(one, smooth, mask)), key=lambda one: -one.variance):
            _draw(bridge, image, mask)
    return image, mask


def _segments(image: np.ndarray, mask: np.ndarray) -> np.ndarray:
    """complex (N, 2): the ends of straight edges that reach the mask; all have their brighter side on the same hand."""
    grey = cv2.convertScaleAbs(cv2.cvtColor(image, cv2.COLOR_RGB2GRAY), alpha=255)
    found = cv2.createLineSegmentDetector(quant=ROUNDING).detect(grey)[0]
    ends = np.zeros((0, 2), np.complex64) if found is None else found.reshape(-1, 4).view(np.complex64)
    places = np.linspace(ends[:, 0], ends[:, 1], SAMPLES, axis=1)
    known = ~_at(mask, places)  # an edge fades into the mask
    ends = np.take_along_axis(places, np.stack([known.argmax(1), -1 - known[:, ::-1].argmax(1)], 1), 1)
    is_long = np.abs(ends[:, 1] - ends[:, 0]) >= SHORTEST
    return np.asarray(ends[known.any(1) & is_long & _at(dilate(mask, NEAR), ends).any(1)])


def _gaps(segments: np.ndarray) -> Iterator[tuple[complex, complex]]:
    """From the end of a segment to the start of each other one that continues it."""
    starts, ends = segments.T
    for first, last in segments:
        direction = np.exp(1j * np.angle(ends - first))
        before, after = (last - first) / direction, (ends - starts) / direction
        gap = ((starts - last) / direction).real
        straight = np.maximum(np.abs(before.imag), np.abs(after.imag)) <= ASIDE
        in_order = (before.real > 0) & (after.real > 0) & (gap > MIN_GAP)
        for start in starts[straight & in_order & (gap <= MAX_GAP * (before + after).real)]:
            yield last, start


def _strips(image: np.ndarray, start: complex, end: complex) -> np.ndarray:
    """See `_Bridge`."""
    direction, along = (end - start) / abs(end - start), ALONG[:, None]
    places = start + direction * (1j * ACROSS - along), end + direction * (1j * ACROSS + along)
    return np.stack([_sampled(image, each) for each in places])


def _is_likely(bridge: _Bridge, image: np.ndarray, mask: np.ndarray) -> bool:
    """Whether its ends are distinct lines that look alike, and like the known pixels that it passes."""
    first, last = bridge.sections
    unlike, rough = np.square(last - first).mean(), bridge.strips.var(1).mean()
    if bridge.variance <= max(MIN_CONTRAST**2, unlike / MAX_UNLIKE, rough / MAX_ROUGH):
        return False
    span = bridge.end - bridge.start
    share = np.linspace(0, 1, round(abs(span)))[:, None]
    places = bridge.start + span * (share + 1j * ACROSS / abs(span))
    hidden = _at(mask, places)
    errors = np.square(_sampled(image, places) - first - share[..., None] * (last - first))[~hidden]
    return bool(hidden.mean() > MIN_HIDDEN and errors.sum() <= MAX_ROUGH * bridge.variance * errors.size)


def _draw(bridge: _Bridge, image: np.ndarray, mask: np.ndarray) -> None:
    """In place, where the mask still is."""
    (y, x), span = np.nonzero(mask), bridge.end - bridge.start
    length = abs(span)
    relative = (x + 1j * y - bridge.start) * length / span
    on = (np.abs(relative.imag) <= HALF_WIDTH) & (np.abs(relative.real - length / 2) <= length / 2 + NEAR)
    share = np.clip(relative.real[on] / length, 0, 1)
    for channel in range(3):
        first, last = (np.interp(relative.imag[on], ACROSS, section[:, channel]) for section in bridge.sections)
        image[y[on], x[on], channel] = np.clip(first + share * (last - first), 0, 1)
    mask[y[on], x[on]] = False


def _at(values: np.ndarray, places: np.ndarray) -> np.ndarray:
    """Those of the values (H, W) that are nearest to complex places."""
    rows, columns = np.rint(places.imag).astype(int), np.rint(places.real).astype(int)
    return np.asarray(values[rows.clip(0, values.shape[0] - 1), columns.clip(0, values.shape[1] - 1)])


def _sampled(image: np.ndarray, places: np.ndarray) -> np.ndarray:
    """float32 (h, w, 3): the colours at complex places (h, w)."""
    x, y = places.real.astype(np.float32), places.imag.astype(np.float32)
    return np.asarray(cv2.remap(image, x, y, cv2.INTER_CUBIC, borderMode=cv2.BORDER_REPLICATE))
