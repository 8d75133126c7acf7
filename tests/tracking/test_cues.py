"""The cues from which the network draws a mask say what they should."""

import numpy as np
import pytest

from tests.tracking.scenes import flying_ball, similarity
from vidinpaint.tracking.mask_network import MaskNetwork
from vidinpaint.tracking.matching import SIDE, Labelled, best_matches, with_places
from vidinpaint.tracking.object_memory import ObjectMemory
from vidinpaint.tracking.picture_features import PictureFeatures


def test_matches_are_the_distances_to_the_nearest_descriptors() -> None:
    descriptors, known = np.split(np.random.default_rng(0).random((SIDE * SIDE + 9, 3), np.float32), [SIDE * SIDE])
    distances = np.linalg.norm(descriptors[:, None] - known, axis=2)
    found = best_matches(descriptors, Labelled(known, np.arange(9) < 4)).reshape(-1, 2)
    np.testing.assert_allclose(found[:, 0], distances[:, 4:].min(1) - distances[:, :4].min(1), atol=1e-3)
    np.testing.assert_allclose(found[:, 1], distances.min(1), atol=1e-3)


def test_places_tell_apart_what_looks_the_same() -> None:
    same, is_object = with_places(np.ones((SIDE * SIDE, 1), np.float32)), np.arange(SIDE * SIDE) % SIDE < 7
    np.testing.assert_array_equal(best_matches(same, Labelled(same, is_object))[..., 0].ravel() > 0, is_object)


def test_the_region_and_the_last_mask_move_with_the_object() -> None:
    frames, truth = flying_ball([(60, 50), (69, 54)])
    look = ObjectMemory(PictureFeatures(), frames[0], truth[0].astype(np.float32)).look(frames[1])
    region = look.region
    np.testing.assert_allclose([region.x + region.width / 2, region.y + region.height / 2], (69.5, 54.5), atol=1.5)
    assert similarity(look.cues[..., 0] > 0, look.on_grid(truth[1]) > 0.5) > 0.85


def test_the_network_cannot_drop_what_was_the_object_and_looks_like_it(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, truth = flying_ball([(60, 50), (69, 54)])
    look, network = (
        ObjectMemory(PictureFeatures(), frames[0], truth[0].astype(np.float32)).look(frames[1]),
        MaskNetwork(),
    )
    monkeypatch.setattr(network, "_network", lambda cues: np.full((1, 1, *cues.shape[:2]), -99, np.float32))
    assert similarity(network(look) > 0.5, truth[1]) > 0.8
