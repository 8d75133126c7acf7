"""`MaskFit`: how the masks of a clip fit what they mark."""

from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class MaskFit:
    """How masks fit what they mark.

    follows   whether they follow something in the picture, whose shadow goes with it
    rim       pixels by which what they mark reaches past them, as they were drawn
    missing   ranges of frames start:stop whose masks are missing, or a part of them: `missing_ranges`, `lost_ranges`
    unsteady  whether their edges jump, see `is_unsteady`
    late      frames by which they are late, negative if early, see `lateness`
    tracked   whether they come from tracking: they are wide enough, but may miss a part of the object
    generous  whether they hold an object with so wide a margin that only what they cover goes
    blurred   whether its fast edges are blurred beyond the rim, see `MotionBlur`
    held      ranges of frames start:stop that have the mask of an earlier one, see `held_ranges`
    groups    the fits of several `mask_groups`; this one then only says what is true of any of them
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
    groups: tuple["MaskFit", ...] = ()

    @classmethod
    def of(cls, groups: Sequence["MaskFit"]) -> "MaskFit":
        """The fit of one or more groups of masks."""
        if len(groups) == 1:
            return groups[0]
        return cls(
            follows=any(fit.follows for fit in groups),
            tracked=any(fit.tracked for fit in groups),
            generous=any(fit.generous for fit in groups),
            groups=tuple(groups),
        )

    @property
    def outlined(self) -> bool:
        """Whether they are known to hold all of an object, so that what is behind it moves in another way."""
        return self.follows or self.generous
