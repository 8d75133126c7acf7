"""How many reference frames a shot may have, and what they leave out."""

from functools import partial
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import numpy as np
import pytest

import vidinpaint
from tests.stages.test_mask_fit import with_shadow
from vidinpaint.planning.shadow_room import ShadowRoom
from vidinpaint.stages import reference_frames, shadow_search
from vidinpaint.stages.recent_shadows import RecentShadows
from vidinpaint.stages.reference_frames import _max_frames


@pytest.mark.parametrize(
    ("width", "height", "count"), [(432, 240, 241), (1920, 1080, 12), (3840, 2160, 4), (7680, 4320, 4)]
)
def test_there_are_fewer_large_frames(width: int, height: int, count: int) -> None:
    reader = SimpleNamespace(info=SimpleNamespace(width=width, height=height))
    assert _max_frames(reader) == count  # type: ignore[arg-type]


@pytest.mark.slow
@pytest.mark.parametrize("shadows", [None, False])
def test_the_shadow_of_an_object_is_hidden_in_them(monkeypatch: pytest.MonkeyPatch, shadows: bool | None) -> None:
    frames, masks, shadow = with_shadow(3)
    shares, shot_frames = [], reference_frames._shot_frames

    def watched(clips: Any, hidden: np.ndarray, passing: Any) -> Any:
        shares.append(hidden[shadow[[clip.first for clip in clips]]].mean())
        return shot_frames(clips, hidden, passing)

    monkeypatch.setattr(reference_frames, "_shot_frames", watched)
    vidinpaint.inpaint(frames, masks, shadows=shadows, settings=["plan.length=4", "plan.context=1"])
    assert shares[0] > 0.8 if shadows is None else shares == [0]


@pytest.mark.slow
def test_they_share_the_search_with_their_windows_for_the_same_pixels(monkeypatch: pytest.MonkeyPatch) -> None:
    frames, masks, _ = with_shadow(3)
    monkeypatch.setattr(shadow_search, "gain_of", searched := Mock(return_value=None))
    monkeypatch.setattr(ShadowRoom, "_lengths", lambda *_: np.zeros(4))
    removal = partial(vidinpaint.inpaint, frames, masks, settings=["plan.length=4", "plan.context=1"])
    shared = removal()
    assert searched.call_count == 1  # every window sees all of so short a clip
    monkeypatch.setattr(RecentShadows, "of", lambda self, frames, search: search())
    assert np.array_equal(removal(), shared)
