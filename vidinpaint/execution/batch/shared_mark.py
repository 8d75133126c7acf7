"""One estimate of a mark for all clips of a batch: clips in which nothing moves profit from those in which it does."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

import numpy as np

from vidinpaint.core.errors import SettingError, VidinpaintError
from vidinpaint.core.progress import Progress
from vidinpaint.execution.batch.layout import MARK_FILE, Layout
from vidinpaint.execution.batch.validation import Defaults
from vidinpaint.execution.estimate_template import estimate_template
from vidinpaint.execution.jobs.job import Job
from vidinpaint.execution.storage.inputs import local_copy
from vidinpaint.execution.storage.places import exists
from vidinpaint.masks.specs import MaskSpec
from vidinpaint.video.readers import open_reader

MAX_CLIPS = 8  # that are looked at: each gives the estimate eight frames


def with_shared_mark(defaults: Defaults, layout: Layout) -> Defaults:
    """The defaults with the mark of the batch, if they ask for it and it has been estimated."""
    if not defaults.share_mark or not exists(layout.mark):
        return defaults
    return replace(defaults, options={**defaults.options, "mark": str(local_copy(layout.mark))})


def check_sharing(jobs: Sequence[Job]) -> None:
    """Raise SettingError unless all jobs would estimate marks on their own."""
    for job in jobs:
        settings = job.graph().settings().get("marks")
        if settings is None:
            remedy = "Add --pipeline watermark_removal, or leave out --share-mark."
            raise SettingError("a pipeline that un-blends marks", f"{job.pipeline!r} for {job.clip}", remedy)
        if settings["template"]:
            raise SettingError("either --mark or --share-mark", f"both for {job.clip}", "Leave out one of them.")


def estimate_shared_mark(jobs: Sequence[Job], layout: Layout, progress: Progress) -> None:
    """Estimate the mark from clips all over the batch, unless an earlier run has: its results remain valid.

    Raises MaskError if they show no mark whose opacity can be estimated.
    """
    if exists(layout.mark):
        return
    chosen = np.unique(np.linspace(0, len(jobs) - 1, MAX_CLIPS).round().astype(int))
    clips = [marked for number in chosen if (marked := _marked_clip(jobs[number]))]
    folder = layout.hidden()
    file = folder.scratch(".png")
    estimate_template(clips, file, overwrite=True, strict=False, progress=progress)
    folder.put(file, MARK_FILE)


def _marked_clip(job: Job) -> tuple[Path, list[MaskSpec]] | None:
    """The clip and its masks but for text; None if it cannot be opened, which its own job reports."""
    with suppress(VidinpaintError), open_reader(clip := local_copy(job.clip)):
        masks = [spec for spec in job.mask_specs() if spec.kind != "text"]
        return (clip, masks) if masks else None
    return None
