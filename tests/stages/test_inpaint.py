"""How pixels that no frame of a window shows are inpainted, and their source in the canvas."""

from dataclasses import replace
from fractions import Fraction

import numpy as np
import pytest

from tests.scenes import texture
from vidinpaint.core.canvas import Canvas, Source
from vidinpaint.core.clip import Clip
from vidinpaint.core.errors import SettingError
from vidinpaint.core.flow_pair import NOT_FOLLOWED, FlowPair
from vidinpaint.core.window import Box, Plan, Window
from vidinpaint.inpainters.interface import inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.inpainters.pde.harmonic import Harmonic
from vidinpaint.inpainters.pde.telea import Telea
from vidinpaint.masks.interval import Interval
from vidinpaint.masks.masks import Masks
from vidinpaint.planning.timeline import Timeline
from vidinpaint.reference_frames.alignment import ShotFrame
from vidinpaint.reference_frames.reference_set import ReferenceSet
from vidinpaint.stages.inpaint import Inpaint
from vidinpaint.stages.inpaint_each_frame import InpaintEachFrame
from vidinpaint.stages.uses_inpainters import image_synthesis
from vidinpaint.video.arrays.reader import ArrayReader

T, H, W = 4, 60, 80
MASK = np.zeros((H, W), bool)
MASK[20:36, 24:40] = True
SCENE = texture(H, W)


def inpainted(
    stage: Inpaint,
    columns: int,
    shot_frames: list[ShotFrame],
    thin: bool = False,
    more: int = 0,
    restless: bool = False,
    later_mask: np.ndarray = MASK,
    error: float = 0.0,
) -> Canvas:
    """Four static frames with a mask 16 pixels wide, of which `columns` were propagated; the rest is inpainted.

    thin: whether the mask counts as a thin one, such as letters.
    more: frames that another window inpaints in the same shot; later_mask: theirs.
    restless: whether the flow bends the picture; error: its forward-backward error.
    """
    source = np.where(MASK, np.uint8(Source.UNFILLED), np.uint8(Source.ORIGINAL))
    source[20:36, 24 : 24 + columns] = Source.PROPAGATED
    pixels = np.where(source[..., None] == Source.UNFILLED, np.float32(0.1), SCENE)
    eight_bit = (np.repeat(SCENE[None], T, 0) * 255 + 0.5).astype(np.uint8)
    clip: Clip = ArrayReader(eight_bit).read(np.arange(T), 0, T)
    flow = np.zeros((T - 1, H, W, 2), np.float32)
    flow[..., 1] = restless * 0.5 * np.sin(np.arange(W) / 2)
    pair = FlowPair(flow, -flow, flow[..., 0] + error, flow[..., 0] + error, np.full(T - 1, not restless))
    references = ReferenceSet(
        lambda _: shot_frames, image_synthesis("telea", {}, 1.0), any(one.is_plate for one in shot_frames)
    )
    canvas = Canvas(
        np.repeat(pixels[None], T, 0),
        np.repeat(source[None], T, 0),
        np.repeat(MASK[None], T, 0) if thin else None,
    )
    window = Window(0, 0, 0, T, 0, T, (Box(0, 0, W, H),))
    others = (Window(1, 0, T, T + more, 0, T + more, window.crops),) if more else ()
    plan = Plan(np.arange(T + more), Fraction(1, 25), ((0, T + more),), (window, *others))
    timeline = Timeline(plan.pts, plan.time_base, plan.shots, np.zeros(T + more, np.float32))
    masks = Masks([Interval(0, T, MASK, (), 0), Interval(T, T + more, later_mask, (), 0)], [])
    return stage(clip, masks.read(0, T), Box(0, 0, W, H), plan, window, canvas, pair, references, timeline, masks)


def test_a_restless_window_uses_the_method_of_the_stage() -> None:
    one, other = (inpainted(Inpaint(method=name), 0, [], more=3, restless=True) for name in ("harmonic", "telea"))
    assert np.abs(one.pixels - other.pixels).max() > 0.02


def test_all_key_frames_take_a_plate_where_flow_leads_nowhere() -> None:
    plate = replace(ShotFrame.of(40, SCENE, np.zeros_like(MASK)), is_plate=True)
    assert np.abs(inpainted(Inpaint(spacing=1), 0, [plate], error=NOT_FOLLOWED).pixels - SCENE).max() < 0.02


def test_amid_things_that_move_only_a_mask_that_moves_or_a_plate_needs_distant_frames() -> None:
    def is_used(frame: ShotFrame, later_mask: np.ndarray) -> bool:
        result = inpainted(Inpaint(), 0, [frame], more=3, restless=True, later_mask=later_mask)
        return bool(result.is_from(Source.PROPAGATED).any())

    frame = ShotFrame.of(40, SCENE, np.zeros_like(MASK))
    assert not is_used(frame, MASK)
    assert is_used(frame, np.roll(MASK, 20, 1))
    assert is_used(replace(frame, is_plate=True), MASK)


def test_pixels_from_reference_frames_count_as_propagated() -> None:
    result = inpainted(Inpaint(), 0, [ShotFrame.of(40, SCENE, np.zeros_like(MASK))], more=3)
    assert np.abs(result.pixels - SCENE)[:, MASK].max() < 0.02
    assert (result.source[:, MASK] == Source.PROPAGATED).all()
    assert (result.source[:, ~MASK] == Source.ORIGINAL).all()


def test_for_little_under_thin_masks_reference_frames_are_not_worth_their_cost() -> None:
    frames = [ShotFrame.of(40, SCENE, np.zeros_like(MASK))]
    last = np.s_[:, 20:36, 38:40]
    assert (inpainted(Inpaint(), 14, frames, more=3).source[last] == Source.PROPAGATED).all()
    assert (inpainted(Inpaint(), 14, frames, thin=True, more=3).source[last] == Source.SYNTHESISED).all()
    assert (inpainted(Inpaint(), 0, frames, thin=True).source[last] == Source.PROPAGATED).all()
    assert (inpainted(Inpaint(), 8, frames, thin=True, more=3).source[last] == Source.PROPAGATED).all()


def test_a_window_that_has_followed_its_whole_shot_needs_reference_frames_only_for_clean_plates() -> None:
    frames, last = [ShotFrame.of(-1, SCENE, np.zeros_like(MASK))], np.s_[:, 20:36, 32:40]
    assert (inpainted(Inpaint(), 8, frames).source[last] == Source.SYNTHESISED).all()
    assert (inpainted(Inpaint(), 8, [replace(frames[0], is_plate=True)]).source[last] == Source.PROPAGATED).all()


def test_a_shadow_that_the_masks_of_the_window_cover_is_not_taken_from_reference_frames() -> None:
    in_shadow = np.where(MASK[..., None], np.float32(0.3) * SCENE, SCENE)
    frames = [ShotFrame.of(1, in_shadow, np.zeros_like(MASK))]
    assert (inpainted(Inpaint(), 0, frames, more=3).source[:, MASK] == Source.PROPAGATED).all()
    plate = replace(ShotFrame.of(-30, SCENE, np.zeros_like(MASK)), is_plate=True)
    assert np.abs(inpainted(Inpaint(), 0, [*frames, plate]).pixels - SCENE).max() < 0.02
    result = inpainted(Inpaint(), 0, frames)
    assert (result.source[:, MASK] == Source.SYNTHESISED).all()
    assert result.pixels[:, MASK].mean() > 0.8 * SCENE[MASK].mean()


def test_pixels_synthesised_in_reference_frames_count_as_synthesised() -> None:
    result = inpainted(Inpaint(method="harmonic"), 0, [ShotFrame.of(40, SCENE, MASK)], more=3)
    expected = inpaint_array(Telea(), SCENE, MASK)
    assert np.abs(result.pixels - expected)[:, MASK].mean() < 0.01
    assert (result.source[:, MASK] == Source.SYNTHESISED).all()


def test_without_reference_frames_pixels_are_synthesised_in_the_window() -> None:
    result = inpainted(Inpaint(method="harmonic"), 8, [], more=3)
    unfilled = MASK.copy()
    unfilled[:, :32] = False
    assert (result.source[:, unfilled] == Source.SYNTHESISED).all()
    assert (result.source[:, MASK & ~unfilled] == Source.PROPAGATED).all()
    assert np.allclose(result.pixels, inpaint_array(Harmonic(), SCENE, unfilled), atol=1e-3)


def test_what_a_window_has_propagated_surrounds_what_is_synthesised() -> None:
    result = inpainted(Inpaint(), 8, [ShotFrame.of(1, SCENE, MASK)])
    assert np.allclose(result.pixels, inpaint_array(Telea(), SCENE, MASK & (np.arange(W) >= 32)), atol=1e-3)


def test_an_inpainter_for_videos_gets_all_frames() -> None:
    result = inpainted(Inpaint(method="temporal_median"), 8, [])
    assert not result.unfilled.any()


def test_without_unfilled_pixels_nothing_changes() -> None:
    assert (inpainted(Inpaint(), 16, []).source[:, MASK] == Source.PROPAGATED).all()


def test_detail_is_reduced_towards_lines_that_go_on() -> None:
    image = np.where(MASK[..., None], np.float32(0), SCENE)
    full, half, none = (image_synthesis("telea", {}, detail)(image, MASK) for detail in (1.0, 0.5, 0.0))
    assert np.allclose(none, inpaint_array(Coherence(), image, MASK), atol=1e-6)
    assert np.allclose(half, (full + none) / 2, atol=1e-6)
    assert np.array_equal(half[~MASK], SCENE[~MASK])


def test_wrong_names_are_refused() -> None:
    for settings in (
        {"method": "x"},
        {"remainder_method": "x"},
        {"remainder_method": "temporal_median"},
        {"detail": 1.5},
    ):
        with pytest.raises(SettingError):
            Inpaint(**settings)
    with pytest.raises(SettingError, match="radius"):
        InpaintEachFrame(method="telea", options={"telea": {"radus": 3}})
