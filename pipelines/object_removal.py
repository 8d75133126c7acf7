"""Removes what the masks cover: propagates the background along the motion, synthesises once what no frame shows."""

from vidinpaint.core.graph import Graph
from vidinpaint.stages.blur import MatchBlur
from vidinpaint.stages.check import Check
from vidinpaint.stages.companions import FindRim, SeparateCompanions
from vidinpaint.stages.composite import Composite
from vidinpaint.stages.crop import CropFrames, CropMask, FindCropsWithoutObjects
from vidinpaint.stages.decode import Decode
from vidinpaint.stages.detect import Detect
from vidinpaint.stages.encode import Encode
from vidinpaint.stages.exposure import CompensateExposure, RestoreExposure
from vidinpaint.stages.finish import Finish
from vidinpaint.stages.flicker import ReduceFlicker
from vidinpaint.stages.flow import EstimateFlowInLayers
from vidinpaint.stages.inpaint import Inpaint
from vidinpaint.stages.interlacing import Deinterlace, Interlace
from vidinpaint.stages.join import JoinWindows, KeepBeginning
from vidinpaint.stages.layers import CropLayers, DrawLayers, FindLayers
from vidinpaint.stages.mask import OpenMasks, ReadMask
from vidinpaint.stages.mask_fit import FitMasks, MeasureFit
from vidinpaint.stages.open_ends import FindOpenEnds
from vidinpaint.stages.original import KeepOriginal
from vidinpaint.stages.overlays import CropOverlays, FindOverlays, RestoreOverlays
from vidinpaint.stages.plan import MakePlanWithBlocks
from vidinpaint.stages.propagate import Propagate
from vidinpaint.stages.reference_frames import CompleteReferenceFrames
from vidinpaint.stages.remnants import FindRemnants, PrepareRemnantSearch, RemoveRemnants
from vidinpaint.stages.replaced_surroundings import MeetSurroundings
from vidinpaint.stages.resting import FindMoving, PropagateAtRest
from vidinpaint.stages.ringing import ClearRinging, FindTextRims
from vidinpaint.stages.scan import ScanWithFields
from vidinpaint.stages.shaded_boxes import SeeThroughShades
from vidinpaint.stages.shading import MatchShading
from vidinpaint.stages.shadows import (
    ChooseShadows,
    FindShadows,
    IncludeShadows,
    LiftShadow,
    MakeRoomForShadows,
    MatchExposureOnce,
)
from vidinpaint.stages.things_behind import ShowThingsBehind
from vidinpaint.stages.written import CollectWritten

graph = Graph(
    timeline=ScanWithFields(),
    detections=Detect(),
    given_masks=OpenMasks(),
    mask_fit=MeasureFit(),
    masks=FitMasks(),
    overlays=FindOverlays(),
    shadow_search=ChooseShadows(),
    mask_boxes=MakeRoomForShadows(),
    open_ends=FindOpenEnds(),
    plan=MakePlanWithBlocks(),
    reference_frames=CompleteReferenceFrames(),
    decoded=Decode(),
    clip=Deinterlace(),
    object_mask=ReadMask(),
    without_objects=FindCropsWithoutObjects(),
    shadows=FindShadows(),
    mask=IncludeShadows(),
    rim=FindRim(),
    layers=FindLayers(),
    overlaid=CropOverlays(),
    covered=CropLayers(),
    crop_mask=CropMask(),
    frames=CropFrames(),
    overall_exposure=MatchExposureOnce(),
    exposure=MatchShading(),
    original=KeepOriginal(),
    compensated=CompensateExposure(),
    at_rest=PropagateAtRest(),
    moving=FindMoving(),
    flow=EstimateFlowInLayers(),
    propagated=Propagate(),
    completed=Inpaint(),
    steady=ReduceFlicker(),
    separated=SeparateCompanions(),
    seamless=MeetSurroundings(),
    whole=ShowThingsBehind(),
    exposed=RestoreExposure(),
    restored=SeeThroughShades(),
    inpainted=MatchBlur(),
    with_grain=Finish(),
    finished=LiftShadow(),
    checked=Check(),
    beginning=KeepBeginning(),
    remnant_search=PrepareRemnantSearch(),
    composited=Composite(),
    joined=JoinWindows(),
    text_rims=FindTextRims(),
    cleared=ClearRinging(),
    with_layers=DrawLayers(),
    with_overlays=RestoreOverlays(),
    patches=FindRemnants(),
    written=CollectWritten(),
    pictures=RemoveRemnants(),
    result=Interlace(),
    segment=Encode(),
)
