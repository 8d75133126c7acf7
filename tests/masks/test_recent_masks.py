"""Masks from files are read once as long as they fit, and are the same whether they were kept or not."""

import zlib
from unittest.mock import Mock

import numpy as np
import pytest

from vidinpaint.masks.sources import recent_masks

MASKS = np.random.default_rng(0).random((12, 5, 7)) < 0.5


def asked_for(*ranges: tuple[int, int]) -> list[tuple[int, int]]:
    asked = []

    def read(start: int, stop: int) -> np.ndarray:
        asked.append((start, stop))
        return MASKS[start:stop]

    recent = recent_masks.RecentMasks(read, (5, 7))
    for start, stop in ranges:
        masks = recent(start, stop)
        assert np.array_equal(masks, MASKS[start:stop])
        masks[:] = False
    return asked


def test_only_the_gaps_are_read() -> None:
    assert asked_for((2, 4), (6, 7), (0, 12), (3, 9)) == [(2, 4), (6, 7), (0, 2), (4, 6), (7, 12)]


def test_the_oldest_ones_make_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recent_masks, "MAX_BYTES", 3 * len(zlib.compress(np.packbits(MASKS[0]).data)))  # three masks
    assert asked_for((0, 12), (6, 12)) == [(0, 12), (6, 9)]


def test_many_plain_masks_take_the_room_of_few(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(recent_masks, "MAX_BYTES", 360 * 640 // 8)
    read = Mock(return_value=np.broadcast_to(np.tri(360, 640, -300, bool), (40, 360, 640)))
    recent = recent_masks.RecentMasks(read, (360, 640))
    assert np.array_equal(recent(0, 40), recent(0, 40))
    read.assert_called_once()
