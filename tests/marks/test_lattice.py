"""The shifts of a repeated mark are found between pixels, also those of missing copies; other things have none."""

import cv2
import numpy as np
import pytest

from vidinpaint.marks.lattice import shifts_of

H, W = 200, 320
BASIS = np.array([[90.5, -20.25], [30.0, 61.5]])


def words(places: np.ndarray, text: str = "Proof") -> np.ndarray:
    """float32 (H, W), 0 to 1: a word at each place x, y."""
    page = np.zeros((30, 90), np.uint8)
    cv2.putText(page, text, (2, 22), (255, 255, 255), cv2.FontFace("sans"), 20, 700)
    moves = (np.column_stack([np.eye(2), place]) for place in places)
    return np.max([cv2.warpAffine(page, move, (W, H)) for move in moves], axis=0) / np.float32(255)


def places(basis: np.ndarray = BASIS) -> np.ndarray:
    return np.mgrid[-6:7, -6:7].reshape(2, -1).T @ basis


def test_all_shifts_are_found_though_copies_are_missing_and_other_things_are_there() -> None:
    random = np.random.default_rng(0)
    pixels = words(places()[random.random(len(places())) < 0.75])
    pixels[80:120, 100:130] = 1
    shifts = shifts_of(pixels)
    steps = shifts @ np.linalg.inv(BASIS)
    assert np.median(np.abs(shifts - steps.round() @ BASIS)) < 0.1
    assert np.abs(shifts - steps.round() @ BASIS).max() < 1
    assert len(shifts) == (np.abs(places()) < (W - 5, H - 5)).all(1).sum()


@pytest.mark.parametrize(
    "pixels",
    [
        np.zeros((H, W), bool),
        np.ones((H, W), bool),
        np.indices((H, W))[0] % 30 < 4,
        words(np.array([[10, 10], [220, 160]]), "MMMM"),
        words(np.random.default_rng(1).uniform(0, (W - 60, H - 20), (9, 2))),
    ],
    ids=["nothing", "everything", "planks", "two corners", "scattered"],
)
def test_what_is_not_on_a_lattice_has_no_shifts(pixels: np.ndarray) -> None:
    assert shifts_of(pixels).shape == (0, 2)
