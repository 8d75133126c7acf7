"""The lattice of a repeated mark is found between pixels, however faint the mark is; other things have none."""

import numpy as np
import pytest

from tests.marks.tiles.scene import LATTICE, LETTERS, H, W, clutter, marked, places, words
from vidinpaint.marks.tiles.lattice import Lattice, shortest
from vidinpaint.marks.tiles.search import find_lattice


def error(found: Lattice | None, basis: np.ndarray = LATTICE.basis) -> float:
    """Pixels by which its shifts lie beside those of a basis; it must have as many copies."""
    assert found is not None
    steps = (found.basis @ np.linalg.inv(basis)).round()
    assert abs(np.linalg.det(steps)) == pytest.approx(1)
    return float(np.abs(found.basis - steps @ basis).max())


def test_letters_that_hardly_stand_out_from_the_clutter_behind_them_are_found() -> None:
    assert error(find_lattice(marked(clutter(0.1), 0.25 * LETTERS))) < 0.15


def test_copies_may_be_missing_and_other_things_be_there() -> None:
    luma = marked(clutter(), 0.3 * words(places()[np.random.default_rng(0).random(len(places())) < 0.75]))
    luma[80:160, 100:160] = 1
    assert error(find_lattice(luma)) < 0.15


def test_a_grid_with_words_in_half_of_its_meshes_has_the_lattice_of_the_words() -> None:
    y, x = np.indices((H, W))
    lines = (x % 70 < 2) | (y % 45 < 2)
    basis = np.array([[70.0, 45], [70, -45]])
    luma = marked(clutter(0.02), 0.3 * np.maximum(lines, words(places(basis) + 8)))
    assert error(find_lattice(luma), basis) < 0.15


@pytest.mark.parametrize(
    "cover",
    [
        np.zeros((H, W)),
        np.indices((H, W))[0] % 30 < 4,
        words(np.array([[10, 10], [380, 260]]), "MMMM"),
        words(np.random.default_rng(1).uniform(0, (W - 60, H - 20), (9, 2))),
    ],
    ids=["nothing", "planks", "two corners", "scattered"],
)
def test_what_is_not_repeated_all_over_has_no_lattice(cover: np.ndarray) -> None:
    assert find_lattice(marked(clutter(), 0.5 * cover)) is None


def test_a_slanted_basis_becomes_the_shortest() -> None:
    assert np.abs(shortest(np.array([[130.0, 50], [170, 100]]))).tolist() == [[40, 50], [50, 50]]
