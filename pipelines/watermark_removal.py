"""Removes marks and text: un-blends what is half-transparent, and propagates or synthesises only the rest."""

from vidinpaint.core.graph import Graph
from vidinpaint.stages.blur import MatchBlur
from vidinpaint.stages.check import Check
from vidinpaint.stages.decode import Decode
from vidinpaint.stages.detect import Detect
from vidinpaint.stages.exposure import CompensateExposure, MatchExposure, RestoreExposure
from vidinpaint.stages.finish import Finish
from vidinpaint.stages.flicker import ReduceFlicker
from vidinpaint.stages.flow import EstimateFlow
from vidinpaint.stages.inpaint import Inpaint
from vidinpaint.stages.interlacing import Deinterlace
from vidinpaint.stages.marks import EstimateMarks, MaskMarks
from vidinpaint.stages.mask import OpenMasks, ReadMask
from vidinpaint.stages.mask_fit import CoverAnything
from vidinpaint.stages.open_ends import FindOpenEnds
from vidinpaint.stages.plan import MakePlan
from vidinpaint.stages.propagate import Propagate
from vidinpaint.stages.reference_frames import CompleteReferenceFrames
from vidinpaint.stages.resting import FindMoving, PropagateAtRest
from vidinpaint.stages.scan import ScanWithFields
from vidinpaint.stages.sequences import JOIN_AND_WRITE
from vidinpaint.stages.shaded_boxes import SeeThroughShades
from vidinpaint.stages.shading import MatchShading
from vidinpaint.stages.unblend import CropUnblended, CropUnknown, FuseUnblended, Unblend

graph = Graph(
    timeline=ScanWithFields(),
    detections=Detect(),
    given_masks=OpenMasks(default="mark text"),
    mask_fit=CoverAnything(),
    marks=EstimateMarks(),
    masks=MaskMarks(),
    open_ends=FindOpenEnds(),
    plan=MakePlan(),
    reference_frames=CompleteReferenceFrames(),
    decoded=Decode(),
    clip=Deinterlace(),
    mask=ReadMask(),
    unblended=Unblend(),
    crop_mask=CropUnknown(),
    frames=CropUnblended(),
    overall_exposure=MatchExposure(),
    exposure=MatchShading(),
    compensated=CompensateExposure(),
    at_rest=PropagateAtRest(),
    moving=FindMoving(),
    flow=EstimateFlow(),
    propagated=Propagate(),
    completed=Inpaint(),
    steady=ReduceFlicker(),
    whole=FuseUnblended(),
    exposed=RestoreExposure(),
    restored=SeeThroughShades(),
    inpainted=MatchBlur(),
    finished=Finish(),
    checked=Check(retries=False),  # under thin marks they gain nothing, at up to three times the time
    **JOIN_AND_WRITE,
)
