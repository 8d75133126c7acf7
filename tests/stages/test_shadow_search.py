"""Before a camera that rests, shadows are only looked for around the crops."""

from unittest.mock import Mock

import numpy as np
import pytest

import vidinpaint
from tests.scenes import pan
from tests.stages.walker import SHADOW, H, T, W, discs, walker
from vidinpaint.stages import shadow_search

HEIGHT, WIDTH = 180, 320


@pytest.mark.parametrize(("speed", "is_part"), [(0.0, True), (1.0, False)])
def test_the_shadow_of_a_small_object_is_removed(monkeypatch: pytest.MonkeyPatch, speed: float, is_part: bool) -> None:
    ground = np.rint(pan(T, HEIGHT, WIDTH, speed) * 100 + 150).astype(np.uint8)
    masks, shadow = (np.pad(one, ((0, 0), (HEIGHT - H, 0), (WIDTH - W, 0))) for one in (discs(), SHADOW))
    frames = np.where(shadow[..., None], ground // 2, ground)
    frames[masks] = walker()[discs()]
    monkeypatch.setattr(shadow_search, "find_shadows", searched := Mock(wraps=shadow_search.find_shadows))
    result = vidinpaint.inpaint(frames, masks, settings=["plan.margin=24"])
    assert (searched.call_args.args[1].shape != masks.shape) == is_part
    assert np.abs(result[shadow] - ground[shadow].astype(int)).mean() < 5
