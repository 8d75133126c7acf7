"""What the object removal finds out about frames and masks, without inpainting them."""

from typing import Any
from unittest.mock import patch

import numpy as np
import pytest

import vidinpaint
from vidinpaint.execution.runners.window_run import WindowRun
from vidinpaint.masks.specs import MaskLike


class _Planned(BaseException):
    """Ends a run."""


def planned(frames: np.ndarray, masks: MaskLike, **options: Any) -> dict[str, Any]:
    """The values of the plan phase by name, for frames uint8 (T, H, W, 3); no shadows are looked for."""
    make_plan = WindowRun.make_plan

    def stop(run: WindowRun, known: dict[str, Any]) -> None:
        make_plan(run, known)
        raise _Planned(run.values)

    with patch.object(WindowRun, "make_plan", stop), pytest.raises(_Planned) as ended:
        vidinpaint.inpaint(frames, masks, shadows=False, **options)
    return dict(ended.value.args[0])
