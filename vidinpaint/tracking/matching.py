"""`Descriptors` and `best_matches`: how well each place matches the object in other frames, and how well the rest.

A linear model (`TargetModel`) has no answer for what it has never seen; this matches neither. Source: Yang, Wei, Yang
2020, Collaborative Video Object Segmentation by Foreground-Background Integration, section 3.1.
"""

from typing import NamedTuple

import numpy as np

from vidinpaint.tracking.picture_features import FEATURES, GRID, in_blocks

BLOCK = 2  # places along each side that are matched together
SIDE = GRID // BLOCK
LENGTH = 60  # of a descriptor
COLOUR = 3.0  # weight of a colour, relative to a feature of the network
NEARNESS = 2.0  # of places in `with_places`: a tenth of the region is as far as 0.38 between descriptors


class Labelled(NamedTuple):
    """descriptors float32 (N, L) of some blocks, and which of these are the object, bool (N,)."""

    descriptors: np.ndarray
    is_object: np.ndarray


class Descriptors:
    """Shortens features float32 (GRID * GRID, F) to the principal components of those of a key frame."""

    def __init__(self, features: np.ndarray) -> None:
        blocks = _blocks(features)
        self._centre, self._scale = blocks.mean(0), 1 / np.maximum(blocks.std(0), 0.05)
        self._scale[FEATURES:] *= COLOUR
        unit = self._unit(features)
        axes = np.linalg.eigh(unit.T @ unit)[1][:, : -LENGTH - 1 : -1]
        self._axes = axes * np.sign(axes.sum(0))  # libraries choose the signs differently

    def __call__(self, features: np.ndarray) -> np.ndarray:
        """float32 (SIDE * SIDE, LENGTH), of a length up to 1; short for what the key frame does not show."""
        return np.asarray(self._unit(features) @ self._axes)

    def _unit(self, features: np.ndarray) -> np.ndarray:
        scaled = (_blocks(features) - self._centre) * self._scale
        return np.asarray(scaled / np.sqrt(np.einsum("nf,nf->n", scaled, scaled) + 1e-6)[:, None])


def _blocks(features: np.ndarray) -> np.ndarray:
    return in_blocks(features, BLOCK).reshape(-1, SIDE * SIDE).T


def with_places(descriptors: np.ndarray) -> np.ndarray:
    """Those of all blocks of a region, made so that they match best at the same place of another."""
    angles = np.indices((SIDE, SIDE), np.float32).reshape(2, -1).T * np.float32(0.6 * np.pi / SIDE)
    return np.hstack([descriptors, NEARNESS * np.cos(angles), NEARNESS * np.sin(angles)])


def best_matches(descriptors: np.ndarray, known: Labelled) -> np.ndarray:
    """float32 (SIDE, SIDE, 2): by how much the object is nearer than the rest, and the distance to the nearer one."""
    own, with_one = np.square(descriptors).sum(1), np.pad(descriptors, ((0, 0), (0, 1)), constant_values=1)

    def distance(others: np.ndarray) -> np.ndarray:
        products = np.c_[others, -np.square(others).sum(1) / 2] @ with_one.T
        return np.asarray(np.sqrt(np.clip(own - 2 * products.max(0, initial=-np.inf), 0, 4)))

    to_object, to_rest = distance(known.descriptors[known.is_object]), distance(known.descriptors[~known.is_object])
    return np.stack([to_rest - to_object, np.minimum(to_object, to_rest)], 1).reshape(SIDE, SIDE, 2)
