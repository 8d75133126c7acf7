"""Short options reach the stages of every pipeline; settings of `method` hold for every stage that has this option."""

from pathlib import Path

import pytest

from vidinpaint.core.errors import SettingError
from vidinpaint.core.presets import load_pipeline, pipelines
from vidinpaint.core.settings import Table
from vidinpaint.execution.options import OPTION_SETTINGS, resolved_settings


def settings(*texts: str, pipeline: str = "object_removal", config: str = "balanced") -> Table:
    return resolved_settings(pipeline, config, texts, {})[0]


VALUES = [
    ("method", "telea"), ("method", "temporal_median"),
    ("flow", "dis"), ("codec", "hevc"), ("crf", 20), ("container", "auto"), ("render", "full"),
    ("grow", 0), ("grow", 3), ("grow", "auto"), ("shadows", True), ("feather", 2), ("resize_mask", True),
]  # fmt: skip


@pytest.mark.parametrize("pipeline", sorted(pipelines()))
def test_an_option_is_accepted_by_every_pipeline_that_has_its_stage(pipeline: str) -> None:
    for option, value in VALUES:
        stage = OPTION_SETTINGS[option][0].partition(".")[0]
        if stage in load_pipeline(pipeline).by_name:
            assert stage in resolved_settings(pipeline, "balanced", [], {option: value})[0]
        else:
            with pytest.raises(SettingError, match="an option of this pipeline"):
                resolved_settings(pipeline, "balanced", [], {option: value})


def test_a_method_for_clips_leaves_reference_frames_their_own() -> None:
    def methods(name: str) -> list[str]:
        used = resolved_settings("object_removal", "balanced", [], {"method": name})[1].settings()
        return [used[stage]["method"] for stage in ("inpaint", "reference_frames")]

    assert methods("telea") == ["telea", "telea"]
    assert methods("video_patchmatch") == ["video_patchmatch", "patchmatch"]


def test_settings_of_the_method_reach_both_stages() -> None:
    tables = settings("method.patchmatch.radius=4", "method.detail=1")
    for stage in ("inpaint", "reference_frames"):
        assert (tables[stage]["patchmatch"], tables[stage]["detail"]) == ({"radius": 4}, 1)


@pytest.mark.parametrize(
    "texts", [("method.detail=1", "inpaint.detail=0.5"), ("inpaint.detail=1", "method.detail=0.5")]
)
def test_what_comes_later_takes_precedence(texts: tuple[str, ...]) -> None:
    assert settings(*texts)["inpaint"]["detail"] == 0.5


def test_a_pipeline_with_one_of_the_stages() -> None:
    tables = settings("method.patchmatch.radius=4", pipeline="static_camera")
    assert tables["inpaint"] == {"patchmatch": {"radius": 4}}
    assert "reference_frames" not in tables


def test_in_a_file_and_in_one_table_stages_take_precedence(tmp_path: Path) -> None:
    config = tmp_path / "own.toml"
    config.write_text("[inpaint.patchmatch]\nradius = 2\n[method.patchmatch]\nradius = 4\n")
    tables = settings(config=str(config))
    assert [tables[stage]["patchmatch"]["radius"] for stage in ("inpaint", "reference_frames")] == [2, 4]


@pytest.mark.parametrize("text", ["method.patchmatch.radios=4", "method.patchmatsch.radius=4"])
def test_unknown_ones_are_refused(text: str) -> None:
    with pytest.raises(SettingError, match=r"found '(radios|patchmatsch)'"):
        settings(text)


@pytest.mark.parametrize(
    ("output", "texts", "codec"),
    [("clean.webm", [], "vp9"), ("clean.mp4", [], None), ("clean.webm", ["encode.codec=h264"], "h264")],
)
def test_webm_holds_vp9_only(output: str, texts: list[str], codec: str | None) -> None:
    tables, _ = resolved_settings("object_removal", "balanced", texts, {}, output)
    assert tables.get("encode", {}).get("codec") == codec


def test_an_option_of_another_pipeline_names_it() -> None:
    with pytest.raises(SettingError, match=r"pipeline that has one \(watermark_removal\)"):
        resolved_settings("object_removal", "balanced", [], {"mark": "mark.png"})
