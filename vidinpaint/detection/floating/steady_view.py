"""`SteadyView`: pictures that move with a mark; there it stands still before a ground that moves, as other marks do."""

from functools import cached_property

import cv2
import numpy as np

from vidinpaint.core.window import Box
from vidinpaint.detection.floating.edges import edges_of
from vidinpaint.detection.floating.routes import Route
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.view import view_in
from vidinpaint.numerics.channels import lengths
from vidinpaint.numerics.resampling import shifted

AROUND = 16  # pixels that it shows around the box
INSIDE = np.s_[AROUND:-AROUND, AROUND:-AROUND]
SAMPLES = 40  # frames, at most
LASTING, STRONGEST = 0.4, 0.99  # share of the strongest mean edges, from which one is of the mark; their quantile


class SteadyView:
    """Of a box on some routes; h x w pixels, with those `AROUND` it.

    edges      float32 (h, w, 2): the mean of the frames' edges; strength (h, w): its length
    strongest  that of the mark's best edges
    """

    def __init__(self, footage: Footage, routes: list[Route], box: Box) -> None:
        places = sorted((place for route in routes for place in route.items()), key=lambda place: place[0])
        chosen = (places[number] for number in np.linspace(0, len(places) - 1, min(SAMPLES, len(places))).astype(int))
        size = box.width + 2 * AROUND, box.height + 2 * AROUND
        self._pictures = [
            shifted(footage.rgb(t, t + 1)[0], corner - AROUND, size, cv2.BORDER_REPLICATE) for t, corner in chosen
        ]
        self.edges = np.mean([edges_of(picture) for picture in self._pictures], axis=0)
        self.strength = lengths(self.edges)
        self.strongest = float(np.quantile(self.strength[INSIDE], STRONGEST))

    @property
    def lasting(self) -> np.ndarray:
        """float32 (box.height, box.width, 2): the edges in the box where they are strong, else 0."""
        return np.asarray((self.edges * (self.strength > LASTING * self.strongest)[..., None])[INSIDE])

    @cached_property
    def marked(self) -> np.ndarray:
        """float32 (h, w): the probability that a pixel is of a mark, by the network for mattes."""
        return view_in(np.stack(self._pictures), Box(0, 0, *self.strength.shape[::-1]), 1).matte.changed

    @property
    def recognised(self) -> float:
        """How much of the lasting edges the network takes for those of a mark."""
        return float((np.square(self.lasting).sum(2) * self.marked[INSIDE]).sum())
