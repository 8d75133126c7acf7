"""MatchBlur: no sharp patch stays in a frame that is out of focus, or shaken."""

from dataclasses import dataclass
from typing import ClassVar

from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.graph import Phase
from vidinpaint.core.settings import Settings, setting
from vidinpaint.propagation.blur import match_blur


@dataclass(frozen=True)
class MatchBlur(Settings):
    """Smooths the inpainted pixels of frames that are clearly more blurred than others of their window."""

    on: bool = setting(True, "Whether inpainted pixels follow a focus that changes, and the blur of a jolt.")
    name: ClassVar[str] = "blur"
    phase: ClassVar[Phase] = "compute"
    changes: ClassVar[str] = "restored"

    def __call__(self, clip: Clip, restored: Canvas) -> Canvas:
        if self.on:
            replaced = restored.inpainted & ~restored.is_from(Source.UNBLENDED)  # these have their own blur
            match_blur(restored.pixels, replaced, min(clip.width, clip.height) // restored.block)
        return restored
