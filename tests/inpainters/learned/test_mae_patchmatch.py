"""PatchMatch led by a masked autoencoder: patches follow its shapes, and it is refused without its weights."""

from pathlib import Path
from typing import Any

import cv2
import numpy as np
import pytest

from tests.scenes import texture
from vidinpaint.core.errors import WeightsError
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.learned.mae_patchmatch import MaePatchMatch
from vidinpaint.inpainters.learned.predicted_shapes import PATCH
from vidinpaint.numerics.morphology import dilate
from vidinpaint.numerics.resampling import repeated
from vidinpaint.stages.uses_inpainters import image_synthesis

LIGHT = np.s_[40:100, 118:178]


def dark_and_light() -> tuple[np.ndarray, np.ndarray]:
    """A dark texture with a light square, and a mask beside that."""
    image, mask = 0.25 * texture(140, 200) + np.float32(0.05), np.zeros((140, 200), bool)
    image[LIGHT] += 0.5
    mask[30:110, 20:100] = True
    return image, mask


def test_patches_follow_the_predicted_shapes_and_have_texture(
    small_weights: dict[str, dict[str, Any]], monkeypatch: pytest.MonkeyPatch
) -> None:
    image, mask = dark_and_light()

    def light_amid_hidden(self: object, picture: np.ndarray, shown: np.ndarray) -> np.ndarray:
        return np.where(repeated(dilate(shown, 1, "square"), PATCH)[..., None], picture, image[LIGHT].mean((0, 1)))

    monkeypatch.setattr(MaePatchMatch, "_predicted", light_amid_hidden)
    led = inpaint_array(MaePatchMatch(**small_weights["mae_patchmatch"]), image, mask)
    alone, middle = image_synthesis("patchmatch", {}, 1.0, True)(image, mask), np.s_[60:80, 50:70]
    assert led[middle].mean() > alone[middle].mean() + 0.3
    assert cv2.Laplacian(led, -1)[middle].std() > 0.3 * cv2.Laplacian(image, -1)[middle].std()


def test_its_network_is_run_under_deep_masks_only(small_weights: dict[str, dict[str, Any]]) -> None:
    (image, deep), thin = dark_and_light(), np.zeros((140, 200), bool)
    thin[60:68, 20:180] = True
    one, two = (MaePatchMatch(**{**small_weights["mae_patchmatch"], "views": views}) for views in (1, 2))
    assert np.array_equal(inpaint_array(one, image, thin), inpaint_array(two, image, thin))
    assert not np.array_equal(inpaint_array(one, image, deep), inpaint_array(two, image, deep))


def test_missing_weights_are_named_with_their_page(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("VIDINPAINT_WEIGHTS", str(tmp_path))
    with pytest.raises(WeightsError, match="expected weights for mae_patchmatch, found none"):
        inpaint_array(MaePatchMatch(), *dark_and_light())
    assert "facebook/vit-mae-base" in MaePatchMatch().unavailable_reason()
