"""The mask source `text`: subtitles are found, timed and masked per glyph; text of the scene is left alone."""

from pathlib import Path
from typing import Any

import numpy as np
import pytest

import vidinpaint
from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, text_layer
from tests.stages.test_chroma_at_borders import written
from vidinpaint.core.errors import SettingError, WeightsError
from vidinpaint.core.window import Box
from vidinpaint.detection.area import Area
from vidinpaint.detection.detection import Detection, draw
from vidinpaint.detection.text.glyph_network import GlyphNetwork
from vidinpaint.detection.text.probability_map import Found
from vidinpaint.detection.text.search import find_text
from vidinpaint.execution.detect import detecting_specs
from vidinpaint.execution.options import default_masks, resolved_settings
from vidinpaint.masks.sources.text import OF_THE_SCENE, Text
from vidinpaint.masks.specs import mask_specs, parse_mask
from vidinpaint.weights.catalogue import BUNDLED_FOLDER

pytestmark = pytest.mark.usefixtures("remembering_networks")

START, STOP = 9, 40
FRAMES = 50
LINE = text_layer("Where were you?", 80, 165, 2)


def shown(frame: int) -> float:
    return float(START <= frame < STOP)


def masked(found: list[Detection], frames: int = FRAMES) -> np.ndarray:
    return draw(found, 0, frames, HEIGHT, WIDTH)


@pytest.mark.parametrize("method", ["network", "strokes"])
@pytest.mark.parametrize("speed", [0, 2])
def test_a_subtitle_is_masked_per_glyph_and_timed_to_the_frame(method: str, speed: int) -> None:
    clip = footage(blend(background(FRAMES, speed), LINE, shown))
    (line,) = Text(method=method).detect(clip)
    assert (line.start, line.stop) == (START, STOP)
    truth = LINE[1][..., 0] > 0.02
    mask = masked([line])[20]
    assert (mask & truth).sum() >= 0.99 * truth.sum()
    assert (mask & ~truth).sum() <= 0.015 * truth.size
    assert not (~mask[:, 1:-1] & mask[:, :-2] & mask[:, 2:]).any(), "a slit would stay as a coloured speck"


def test_a_fading_line_is_masked_as_long_as_it_is_seen() -> None:
    def fading(frame: int) -> float:
        return float(np.clip(min((frame - 7) / 10, (45 - frame) / 10), 0, 1))

    (line,) = Text().detect(footage(blend(background(FRAMES, 2), LINE, fading)))
    assert abs(line.start - 8) <= 1
    assert abs(line.stop - 45) <= 1


def test_a_subtitle_that_comes_and_goes_with_the_picture_behind_it_is_found() -> None:
    """No change tells the line from the picture, and no cut was found: it is where subtitles are, and stays there."""
    parts = [(START, 1), (STOP - START, 2), (FRAMES - STOP, 3)]
    frames = np.concatenate([background(count, 0, seed) for count, seed in parts])
    (line,) = Text().detect(footage(blend(frames, LINE, shown)))
    assert (line.start, line.stop) == (START, STOP)


def test_a_line_that_takes_the_place_of_another_is_a_line_of_its_own() -> None:
    second = text_layer("I was at home.", 90, 165, 2)
    frames = blend(background(FRAMES, 2), LINE, lambda frame: frame < 23)
    found = Text().detect(footage(blend(frames, second, lambda frame: frame >= 23)))
    assert [(line.start, line.stop) for line in found] == [(0, 23), (23, FRAMES)]


def test_captions_are_found_word_by_word_though_samples_are_further_apart() -> None:
    times = (0, 12), (12, 18), (18, 30)
    frames = background(30, 2)
    for word, (start, stop) in zip(("Where", "have", "YOU"), times):
        frames = blend(frames, text_layer(word, 130, 165, 2), lambda frame, a=start, b=stop: float(a <= frame < b))
    assert [(line.start, line.stop) for line in Text().detect(footage(frames))] == list(times)


def test_a_subtitle_that_comes_with_a_new_drawing_and_stays_is_found() -> None:
    """Drawn animation changes at once over much of the picture; where the line is, nothing but it does."""
    frames = background(FRAMES, 0)
    frames[25:, :120] = background(1, 0, seed=1)[:, :120]
    (line,) = Text().detect(footage(blend(frames, LINE, lambda frame: frame >= 25)))
    assert (line.start, line.stop) == (25, FRAMES)


@pytest.mark.slow
def test_lines_of_a_page_are_left_alone() -> None:
    page = background(FRAMES, 0)
    for y in range(30, 180, 24):
        page = blend(page, text_layer("This line is part of a page.", 20, y, 0), lambda _: 1.0)
    assert Text().detect(footage(page)) == []


@pytest.mark.slow
def test_text_that_moves_with_the_scene_is_left_alone_unless_asked_for() -> None:
    frames = background(FRAMES, 0)
    (scene,) = blend(frames[:1], text_layer("BAKERY", 120, 90, 0), lambda _: 1.0)
    panned = footage(np.stack([np.roll(scene, frame // 3, 1) for frame in range(FRAMES)]))
    assert Text().detect(panned) == []


def test_a_sign_on_a_still_camera_is_left_alone_unless_asked_for() -> None:
    clip = footage(blend(background(FRAMES, 0), text_layer("BAKERY", 30, 70, 0), lambda _: 1.0))
    assert Text().detect(clip) == []
    (sign,) = Text(scene=True, method="strokes").detect(clip)
    assert (sign.start, sign.stop) == (0, FRAMES)


@pytest.mark.parametrize("passes", [False, True])
def test_a_title_that_fades_in_with_its_shot_is_found_if_something_passes_behind_it(passes: bool) -> None:
    frames = background(FRAMES, 0)
    for frame, picture in enumerate(frames if passes else ()):
        picture[40:140, 110 + frame : 140 + frame] = 20
    light = np.minimum(np.arange(1, FRAMES + 1) / 25, 1)[:, None, None, None]
    faded = (light * blend(frames, text_layer("An unlucky bird", 84, 90, 0), lambda _: 1.0)).astype(np.uint8)
    assert masked(Text(size=WIDTH).detect(footage(faded)))[10:].any((1, 2)).all() == passes


def test_a_letter_that_the_network_for_glyphs_overlooks_is_masked(monkeypatch: pytest.MonkeyPatch) -> None:
    probability = GlyphNetwork.probability

    def with_gap(*arguments: Any) -> np.ndarray:
        found = probability(*arguments)
        found[:, found.shape[1] // 2 - 7 : found.shape[1] // 2 + 7] = 0
        return found

    monkeypatch.setattr(GlyphNetwork, "probability", with_gap)
    found = Text().detect(footage(blend(background(FRAMES, 2), LINE, shown)))
    assert masked(found)[20][LINE[1][..., 0] > 0.5].mean() > 0.99


def test_where_no_text_is_found_the_summary_tells_of_that_of_the_scene(tmp_path: Path) -> None:
    clip = written(tmp_path / "clip.mkv", background(3, 0))
    report = vidinpaint.inpaint(clip, "text", tmp_path / "result.mkv")
    assert OF_THE_SCENE in report.notes


def test_a_centred_title_that_stays_is_found_if_the_picture_moves_behind_it() -> None:
    def found(x: int, speed: int) -> list[Detection]:
        return Text().detect(footage(blend(background(12, speed), text_layer("Wait for it", x, 60, 2), lambda _: 1.0)))

    assert [(line.start, line.stop) for line in found(110, 3)] == [(0, 12)]
    assert found(110, 0) == [], "a sign"
    assert found(10, 3) == [], "the name of a channel"


def test_areas_say_where_lines_count() -> None:
    clip = footage(blend(background(FRAMES, 2), LINE, shown))
    assert len(Text(area="lower", method="strokes").detect(clip)) == 1
    assert len(Text(area="upper+0 120 320 60", method="strokes").detect(clip)) == 1
    assert Text(area="upper", method="strokes").detect(clip) == []
    assert Text(keep="0,120,320,60", method="strokes").detect(clip) == []


@pytest.mark.parametrize("frames", [1, 12])
@pytest.mark.parametrize("level", [0, 255])
def test_a_clip_without_text_has_an_empty_list(frames: int, level: int) -> None:
    assert Text().detect(footage(np.full((frames, HEIGHT, WIDTH, 3), level, np.uint8))) == []
    assert Text(method="strokes").detect(footage(background(frames, 2))) == []


def test_a_subtitle_in_a_clip_of_one_frame_is_found() -> None:
    (line,) = Text().detect(footage(blend(background(1, 0), LINE, lambda _: 1.0)))
    assert (line.start, line.stop) == (0, 1)
    truth = LINE[1][..., 0] > 0.02
    assert (masked([line], 1)[0] & truth).sum() >= 0.95 * truth.sum()


def test_the_setting_behind_the_colon_is_the_area() -> None:
    assert parse_mask("text:0,120,320,60").source == Text(area="0,120,320,60")
    assert parse_mask("text:area=lower,scene=true").source == Text(area="lower", scene=True)


def test_values_may_hold_commas() -> None:
    assert parse_mask("text:keep=0,120,320,60,scene=true").source == Text(keep="0,120,320,60", scene=True)
    assert parse_mask(r"text:lower,matching=\d{1,2}:\d\d@1-5").source == Text(area="lower", matching=r"\d{1,2}:\d\d")


@pytest.mark.slow
def test_lines_are_chosen_by_what_they_say() -> None:
    frames = blend(background(FRAMES, 2), LINE, shown)
    clip = footage(blend(frames, text_layer("SALE 50", 110, 140, 2), shown))
    assert len(Text().detect(clip)) == 2
    (line,) = Text(matching="where were").detect(clip)
    assert line.text.replace(" ", "").startswith("Wherewereyou")
    (line,) = Text(keep_matching="where were").detect(clip)
    assert line.text.replace(" ", "") == "SALE50"
    assert Text(matching="chinese").detect(clip) == []


def test_nothing_is_read_unless_it_is_asked_for(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delattr("vidinpaint.detection.text.search.read_lines")
    (line,) = Text().detect(footage(blend(background(FRAMES, 2), LINE, shown)))
    assert line.text == ""


def test_a_wording_that_is_none_is_refused_before_anything_is_searched() -> None:
    with pytest.raises(SettingError, match=r"text\.keep_matching as a regular expression"):
        Text(keep_matching="*")


@pytest.mark.parametrize("area", ["attic", "1,2,3", "1,2,0,4", "lower+"])
def test_areas_that_are_none_are_refused_in_one_line(area: str) -> None:
    with pytest.raises(SettingError, match=r"text\.area as x,y,width,height"):
        Text(area=area)


def test_weights_that_are_missing_damaged_or_of_another_network_are_refused_in_one_line(tmp_path: Path) -> None:
    clip = footage(background(2, 2))
    (tmp_path / "damaged.onnx").write_bytes(b"no network")
    for weights in (tmp_path / "damaged.onnx", BUNDLED_FOLDER / "pp_ocr_v4_rec.onnx", tmp_path):
        with pytest.raises(WeightsError, match=r"^expected the text detector .* a file that is damaged.*$"):
            Text(weights=str(weights)).detect(clip)
    with pytest.raises(WeightsError, match=r"^expected weights of text.*missing.onnx', which does not exist.*$"):
        Text(weights=str(tmp_path / "missing.onnx")).detect(clip)


def test_a_folder_does_not_hide_the_search_of_its_name(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("text").mkdir()
    _, graph = resolved_settings("watermark_removal", "balanced", (), {})
    for specs in (detecting_specs("mark,text"), mask_specs(default_masks(graph))):
        assert [spec.kind for spec in specs] == ["mark", "text"]
    assert mask_specs("text")[0].source == Path("text")


@pytest.mark.parametrize(("score", "masked"), [(0.7, False), (0.95, True)])
def test_what_stays_long_but_is_taken_for_a_letter_only_once_needs_a_high_score(score: float, masked: bool) -> None:
    frames = blend(background(90, 0), text_layer("H", 150, 165, 2), lambda frame: frame >= 5)
    answers = iter([[], [Found(Box(146, 147, 22, 24), score)]])
    found = find_text(footage(frames), lambda _: next(answers, []), Area(), Area(), scene=False)
    assert bool(found) == masked


@pytest.mark.parametrize(("times", "masked"), [(1, False), (9, True)])
def test_a_small_sign_that_people_pass_is_no_title_if_it_is_taken_for_text_only_once(times: int, masked: bool) -> None:
    frames = blend(background(40, 2), text_layer("H", 154, 85, 2), lambda _: 1)
    answers = iter([[Found(Box(150, 67, 22, 24), 0.95)]] * times)
    assert bool(find_text(footage(frames), lambda _: next(answers, []), Area(), Area(), scene=False)) == masked
