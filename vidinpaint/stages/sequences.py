"""The stages that all preset pipelines share, in the order in which they run."""

from vidinpaint.core.graph import Stage
from vidinpaint.stages.check import Check
from vidinpaint.stages.composite import Composite
from vidinpaint.stages.crop import CropFrames, CropMask
from vidinpaint.stages.decode import Decode
from vidinpaint.stages.detect import Detect
from vidinpaint.stages.encode import Encode
from vidinpaint.stages.interlacing import Interlace
from vidinpaint.stages.join import JoinWindows, KeepBeginning
from vidinpaint.stages.mask import OpenMasks, ReadMask
from vidinpaint.stages.plan import MakePlan
from vidinpaint.stages.ringing import ClearRinging, FindTextRims
from vidinpaint.stages.scan import Scan
from vidinpaint.stages.written import CollectWritten

PLAN: dict[str, Stage] = {
    "timeline": Scan(),
    "detections": Detect(),
    "masks": OpenMasks(),
    "plan": MakePlan(),
}
"""Once per clip."""
CROP: dict[str, Stage] = {"crop_mask": CropMask(), "frames": CropFrames()}
"""Per crop: the part of the window's frames and mask to work on."""
READ_AND_CROP: dict[str, Stage] = {"clip": Decode(), "mask": ReadMask(), **CROP}
"""Per window: its frames and its mask; then `CROP`."""
CHECK_AND_WRITE: dict[str, Stage] = {"checked": Check(), "result": Composite(), "segment": Encode()}
"""Per window, after the stage that makes the value `finished`."""
JOIN_AND_WRITE: dict[str, Stage] = {
    "beginning": KeepBeginning(),
    "composited": Composite(),
    "joined": JoinWindows(),
    "text_rims": FindTextRims(),
    "written": CollectWritten(),
    "pictures": ClearRinging(),
    "result": Interlace(),
    "segment": Encode(),
}
"""Per window, after the check, in pipelines that have flow and `Deinterlace`."""
