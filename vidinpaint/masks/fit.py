"""`MaskFit`: how the masks of a clip fit what they mark."""

from dataclasses import dataclass


@dataclass(frozen=True)
class MaskFit:
    """How masks fit what they mark.

    follows   whether they follow something in the picture, whose shadow goes with it
    rim       pixels by which it reaches past them, as they were drawn
    missing   ranges of frames start:stop whose masks are missing, see `missing_ranges`
    unsteady  whether their edges jump, see `is_unsteady`
    late      frames by which they are late, negative if early, see `lateness`
    tracked   whether they come from tracking: they are wide enough, but may miss a part of the object
    generous  whether they hold an object with so wide a margin that only what they cover goes
    blurred   whether its fast edges are blurred beyond the rim, see `MotionBlur`
    held      ranges of frames start:stop that have the mask of an earlier one, see `held_ranges`
    """

    follows: bool = False
    rim: int = 0
    missing: tuple[tuple[int, int], ...] = ()
    unsteady: bool = False
    late: int = 0
    tracked: bool = False
    generous: bool = False
    blurred: bool = False
    held: tuple[tuple[int, int], ...] = ()

    @property
    def outlined(self) -> bool:
        """Whether they are known to hold all of an object, so that what is behind it moves in another way."""
        return self.follows or self.generous
