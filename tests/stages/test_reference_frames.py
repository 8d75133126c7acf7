"""How many reference frames a shot may have, and what they leave out."""

from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest

import vidinpaint
from tests.stages.test_mask_fit import with_shadow
from vidinpaint.stages import reference_frames
from vidinpaint.stages.reference_frames import _max_frames


@pytest.mark.parametrize(
    ("width", "height", "count"), [(432, 240, 241), (1920, 1080, 12), (3840, 2160, 4), (7680, 4320, 4)]
)
def test_there_are_fewer_large_frames(width: int, height: int, count: int) -> None:
    reader = SimpleNamespace(info=SimpleNamespace(width=width, height=height))
    assert _max_frames(reader) == count  # type: ignore[arg-type]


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
