"""The short options of the Python API, the command line and manifests; `resolved_settings` merges all settings."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction
from pathlib import Path
from typing import Any, Literal, TypedDict

from vidinpaint.core.errors import SettingError
from vidinpaint.core.graph import SEGMENT, Graph
from vidinpaint.core.presets import applicable_tables, load_config, load_pipeline, pipelines
from vidinpaint.core.progress import Progress
from vidinpaint.core.registry import names
from vidinpaint.core.settings import Table, choose, merge, parse_assignment
from vidinpaint.execution.storage.inputs import local_name
from vidinpaint.marks.template_file import read_template
from vidinpaint.masks.growing import AUTO, check_pixels
from vidinpaint.masks.specs import as_source
from vidinpaint.reference_frames.clean_plates import parse_plates, read_plate
from vidinpaint.stages.mask_fit import MeasureFit
from vidinpaint.video.files.encoding import Encoding

OPTION_SETTINGS: dict[str, tuple[str, ...]] = {
    "method": ("inpaint.method", "reference_frames.method"),
    "flow": ("flow.method",),
    "codec": ("encode.codec",),
    "crf": ("encode.crf",),
    "container": ("encode.container",),
    "render": ("encode.render",),
    "grow": ("mask.grow",),
    "shadows": ("shadows.when",),
    "feather": ("composite.feather",),
    "resize_mask": ("mask.resize",),
    "mark": ("marks.template",),
    "clean_plate": ("reference_frames.clean_plates",),
}
"""Option -> the settings that it stands for; the pipeline must have the stage of the first one."""

_QUALITY = {"crf", "preset", "options"}
"""Settings of the encoder that would not hold for frames that are copied."""


class InpaintOptions(TypedDict, total=False):
    """The keyword arguments of `vidinpaint.inpaint`."""

    pipeline: str | Path
    config: str | Path
    settings: Mapping[str, Any] | Iterable[str]
    method: str | None
    flow: str | None
    codec: str | None
    crf: int | None
    container: str | None
    render: str | None
    grow: int | Literal["auto"] | None
    shadows: bool | None
    feather: int | None
    resize_mask: bool | None
    mark: str | Path | None
    clean_plate: str | Path | Iterable[str | Path] | None
    start: Fraction | float | None
    end: Fraction | float | None
    rate: Fraction | float
    runner: str
    workers: int
    address: str
    gpus_per_worker: float
    report: str | Path | None
    layer: str | Path | None
    keep_work: bool
    debug: str | Path | None
    overwrite: bool
    strict: bool
    progress: Progress | None


def resolved_settings(
    pipeline: str,
    config: str | Table,
    settings: Mapping[str, Any] | Iterable[str],
    options: Mapping[str, Any],
    output: str = "",
) -> tuple[Table, Graph]:
    """All settings that differ from the defaults of the stages, by stage, and the pipeline with these settings.

    config     name of a config, path or URL of a .toml file, or its tables
    settings   tables {"flow": {"passes": 1}}, or texts "flow.passes=1"; those of `method`, such as
               "method.patchmatch.radius=4", hold for every stage that has this option
    options    values by the names of `OPTION_SETTINGS`; None means not set
    output     name of the output, whose suffix may ask for another codec than the default
    Options override settings, and settings override the config. Settings that depend on this machine are resolved last.
    Raises SettingError.
    """
    graph = load_pipeline(local_name(pipeline))
    tables = [settings] if isinstance(settings, Mapping) else [parse_assignment(text) for text in settings]
    base = load_config(local_name(config)) if isinstance(config, str) else config
    config_table = applicable_tables(_for_stages(base, graph), graph)
    tables = [_for_stages(table, graph) for table in tables]
    tables += _option_tables(pipeline, graph, options)
    own_config = config_table if isinstance(config, str) and config.endswith(".toml") else {}
    asked = merge(own_config, *tables)
    implied = _rendering(asked, graph), _codec(asked, graph, output), _fitting(asked, graph)
    chosen = merge(config_table, *tables, *implied)
    resolved = merge(chosen, graph.with_settings(chosen).resolved())
    configured = graph.with_settings(resolved)
    configured.check_outputs()
    return resolved, configured


def default_masks(graph: Graph) -> list[str]:
    """The masks of a pipeline that has some of its own, where none are given; empty for all others.

    With the template of a mark, that mark.
    """
    settings = graph.settings()
    template = settings.get("marks", {}).get("template", "")
    words = str(settings.get("mask", {}).get("default", "")).split()
    return [f"template:{template}"] if template else list(map(as_source, words))


def _for_stages(table: Mapping[str, Any], graph: Graph) -> Table:
    """The table with the settings of `method` in the tables of its stages, where others take precedence."""
    stages = [stage for stage, _, _ in (key.partition(".") for key in OPTION_SETTINGS["method"])]
    shared = table.get("method")
    if not isinstance(shared, Mapping) or "method" in graph.by_name:
        return dict(table)
    others = {name: value for name, value in table.items() if name != "method"}
    return merge({stage: shared for stage in stages if stage in graph.by_name}, others)


def _option_tables(pipeline: str, graph: Graph, options: Mapping[str, Any]) -> list[Table]:
    tables: list[Table] = []
    for name, value in options.items():
        if name not in OPTION_SETTINGS:
            raise SettingError("an option", repr(name), choose(name, OPTION_SETTINGS))
        if value is None or value == ():  # an option that may be repeated, and was not given
            continue
        keys = [key.split(".") for key in OPTION_SETTINGS[name]]
        if name == "method" and value not in names("image_inpainters"):
            del keys[1:]  # reference frames are single pictures
        required = keys[0][0]
        if required not in graph.by_name:
            actual = f"{name}={value!r}, while pipeline {pipeline!r} has no stage {required!r}"
            others = [name for name in pipelines() if required in load_pipeline(name).by_name]
            remedy = f"Leave it out, or choose a pipeline that has one ({', '.join(others)})."
            raise SettingError("an option of this pipeline", actual, remedy)
        tables += [{stage: {key: _setting_value(name, value)}} for stage, key in keys if stage in graph.by_name]
    return tables


def _rendering(asked: Table, graph: Graph) -> Table:
    """The whole clip is encoded where a user asks for a quality, unless they also say what is encoded."""
    encoder = graph.stage_name(SEGMENT) if SEGMENT in graph.stages else SEGMENT
    settings = asked.get(encoder, {})
    return {encoder: {"render": "full"}} if settings.keys() & _QUALITY and "render" not in settings else {}


def _codec(asked: Table, graph: Graph, output: str) -> Table:
    """VP9 for WebM, which holds no other codec, unless a user asks for one."""
    if not output.lower().endswith(".webm") or not isinstance(graph.stages.get(SEGMENT), Encoding):
        return {}
    encoder = graph.stage_name(SEGMENT)
    return {} if "codec" in asked.get(encoder, {}) else {encoder: {"codec": "vp9"}}


def _fitting(asked: Table, graph: Graph) -> Table:
    """With a `grow` of 0, masks are taken exactly as they are; `auto` says that they follow an object."""
    if not isinstance(graph.by_name.get("mask_fit"), MeasureFit) or "grow" not in asked.get("mask", {}):
        return {}
    grow = asked["mask"]["grow"]
    return {"mask_fit": {"on": grow > 0, "complete": grow != 0, "tracked": grow == AUTO, **asked.get("mask_fit", {})}}


def _setting_value(name: str, value: Any) -> Any:
    """The value of an option as its setting has it. Pictures are read once: a wrong name is found at once."""
    if name == "grow" and value == "auto":
        return AUTO
    if name == "grow":
        check_pixels(value)
    if name == "shadows":
        return "always" if value else "never"
    if name == "mark":
        read_template(Path(value))
    if name == "clean_plate":
        value = "\n".join(map(str, [value] if isinstance(value, (str, Path)) else value))
        for plate in parse_plates(value):
            read_plate(plate.path)
    return value
