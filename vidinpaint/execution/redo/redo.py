"""`redo`: the public function that makes a part of a finished result again."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any, Literal

from vidinpaint.core.errors import OutputError, SettingError
from vidinpaint.core.graph import SEGMENT
from vidinpaint.core.jit_notice import show_compilation
from vidinpaint.core.phrases import quoted
from vidinpaint.core.presets import load_pipeline
from vidinpaint.core.progress import Progress, SilentProgress
from vidinpaint.core.report import Report
from vidinpaint.core.settings import merge, parse_assignment
from vidinpaint.execution.checkpoints.segment_store import DiskStore, sha256_of
from vidinpaint.execution.compile_alongside import compile_alongside
from vidinpaint.execution.jobs.job import Job, mask_texts
from vidinpaint.execution.jobs.kept_result import KeptResult
from vidinpaint.execution.jobs.output_place import check_output_place, output_lock, work_folder
from vidinpaint.execution.options import resolved_settings
from vidinpaint.execution.redo.session import Change, RedoSession
from vidinpaint.execution.storage.folder import open_folder
from vidinpaint.execution.storage.inputs import local_copy
from vidinpaint.execution.storage.places import exists
from vidinpaint.masks.growing import AUTO
from vidinpaint.masks.specs import MaskLike


def redo(
    output: str | Path,
    span: str,
    mask: MaskLike | None = None,
    *,
    clip: str | Path | None = None,
    config: str | Path | None = None,
    settings: Mapping[str, Any] | Iterable[str] = (),
    method: str | None = None,
    grow: int | Literal["auto"] | None = None,
    clean_plate: str | Path | Iterable[str | Path] | None = None,
    layer: str | Path | None = None,
    progress: Progress | None = None,
) -> Report:
    """Make a part of a finished result again, with other masks or settings; all other frames stay as they are.

    output       path of a video file that `inpaint` has written. It is replaced when the new one is complete
    span         "40-90": the frames 40 to 90, counted from 0, as reports name them ("frames 40 to 90" is taken, too);
                 or "@1.6-3.6": a time range in seconds or mm:ss, as a player shows the time of the result
    mask         one or several, as for `inpaint`, in place of the old ones in the span. Default: None, the old ones,
                 which only a work folder tells (keep_work=True)
    clip         path or URL of the clip that the output was made from. Default: None, where it was, likewise
    config       name of a config, or path of a .toml file. Default: None, the settings of the first run, or "balanced"
                 where no work folder tells them
    settings     {"flow": {"passes": 1}} or ["flow.passes=1"], in place of those. Those of the encoder cannot change.
                 Default: none
    method       inpainter for what no frame shows, by name. Default: None, that of the settings
    grow         pixels by which new masks are widened; without new ones, by how many more the old ones are; or "auto".
                 Default: None, as in the settings
    clean_plate  one or several pictures of the place without what is removed, as for `inpaint`. Default: None, as in
                 the settings
    layer        the layer that was written with the output, to be changed in the span, too. Default: None, the one that
                 a work folder tells, if it is still there
    progress     displays the progress. Default: None, no display

    The time depends on the span and its shot, not on the length of the clip. Of the frames beside the span, those up to
    the next key frame and a few before it are encoded once more, almost without loss, unless the codec is lossless; all
    others are copied bit by bit. The next call starts from this result, and from the settings of the first run.

    Returns the `Report` about the whole result.

    Raises `VidinpaintError`: OutputError without a work folder if no clip or no mask is given, and for an output of
    which no part can be replaced; ClipError for another clip than that of the output, SettingError for a span outside
    of it or unsuitable options, and others as `inpaint` does.
    """
    progress, place = progress or SilentProgress(), str(output)
    store = DiskStore(open_folder(work_folder(place)))
    with output_lock(place), compile_alongside(True) as start, show_compilation(progress, start):
        if not exists(place):
            raise OutputError(
                "a result to make a part of again", f"{quoted(place)}, which does not exist", "Check its name."
            )
        kept = KeptResult.read(store, place)
        actual = f"{quoted(place)} alone"
        if kept and sha256_of(local_copy(place)) != kept.output_sha256:
            kept, actual = None, f"{quoted(place)}, which has changed since its work folder was kept"
        if kept is None and (clip is None or mask is None):
            remedy = "Name both with --clip and --mask, as in the first run; --keep-work remembers them."
            raise OutputError("the clip and the masks of a result", actual, remedy)
        job = kept.job if kept else Job(str(clip), (), place, work_folder(place), overwrite=True)
        options = {"method": method, "grow": grow, "clean_plate": clean_plate}
        base = str(config or "") or ("" if kept else job.config)
        job = _changed(job, base, settings, options)
        masks = () if mask is None else mask_texts(mask)
        if layer is None:
            layer = job.layer if Path(job.layer).exists() else ""
        elif not Path(layer).exists():
            raise OutputError("the layer of the result", f"{quoted(layer)}, which does not exist", "Check its name.")
        job = replace(job, clip=job.clip if clip is None else str(clip), masks=masks, layer=str(layer))
        check_output_place(job)
        widened = 0 if grow is None or mask is not None else AUTO if grow == "auto" else grow
        try:
            return RedoSession(kept, store, Change(span, job, widened), progress).run()
        finally:
            progress.end()


def _changed(job: Job, config: str, settings: Mapping[str, Any] | Iterable[str], options: Mapping[str, Any]) -> Job:
    """The job with other settings, except for those of the encoder: all parts of a file share them.

    config   name or path; empty: the settings that the job has
    """
    tables = dict(settings) if isinstance(settings, Mapping) else merge(*map(parse_assignment, settings))
    encoder = load_pipeline(job.pipeline_file).stage_name(SEGMENT)
    if encoder in tables:
        remedy = "Leave it out, or inpaint the whole clip again."
        raise SettingError("settings that leave the encoder as it is", f"one of {encoder!r}", remedy)
    resolved, _ = resolved_settings(job.pipeline, config or job.settings, tables, options)
    resolved = {**resolved, encoder: job.settings.get(encoder, {})}
    return replace(job, settings=resolved, config=config or job.config)
