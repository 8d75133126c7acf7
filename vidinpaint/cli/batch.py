"""`vidinpaint batch`: inpaints many clips."""

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

import cloup

from vidinpaint.cli.command import CONTINUES, Command, examples, say
from vidinpaint.cli.options import execution_options, mask_options, method_options, take
from vidinpaint.cli.values import NUMBER, files, folders
from vidinpaint.core.errors import SettingError

if TYPE_CHECKING:
    from vidinpaint.execution.batch.batch_run import Result
    from vidinpaint.execution.batch.validation import Defaults
    from vidinpaint.execution.jobs.worker_options import WorkerOptions


@cloup.command(
    "batch",
    cls=Command,
    short_help="Inpaint many clips.",
    interrupted=CONTINUES,
    epilog=examples(
        "vidinpaint batch 'clips/*.mp4' --mask 'masks/{stem}.png' -o out",
        "vidinpaint batch list.csv -o s3://bucket/out --runner ray --address auto --workers 64",
        "vidinpaint batch 'clips/*.mp4' --pipeline watermark_removal --share-mark -o out",
        "vidinpaint batch list.csv -o out --plan",
        "vidinpaint batch --status out",
    ),
)
@cloup.argument(
    "clips", metavar="[LIST]", required=False, shell_complete=files,
    help="The clips: a list (.csv, .tsv, .jsonl or .toml), or a pattern such as 'clips/*.mp4' in quotes; "
    "also by a URL.",
)  # fmt: skip
@mask_options(
    help="What to inpaint in clips whose row has no mask: an image, folder, video or box, as for `vidinpaint inpaint`. "
    "{stem} and {name} are replaced by those of the clip. May be repeated."
)
@method_options()
@cloup.option_group(
    "Marks",
    cloup.option(
        "--share-mark", is_flag=True,
        help="Estimate one mark from up to eight of the clips, and remove it from all as --mark does. Needs the "
        "pipeline watermark_removal.",
    ),
)  # fmt: skip
@cloup.option_group(
    "Output",
    take("output", metavar="DIR", shell_complete=folders, help="The folder for the results, a path or a URL."),
    cloup.option(
        "--name", default="", metavar="NAME",
        help="The name of each result, such as {stem}_clean.mp4; {stem} and {name} are replaced by those of the clip. "
        "[default: the name of the clip]",
    ),
    take("codec"),
    take("crf"),
    take("container"),
    take("render"),
    take("overwrite", help="Replace files in the folder that are not results of this batch."),
    cloup.option(
        "--shared", default="", metavar="DIR", shell_complete=folders,
        help="Copy results from this folder, a path or a URL, where another batch has made the same, and store those "
        "of this one there.",
    ),
)  # fmt: skip
@execution_options(
    cloup.option(
        "--stall", type=NUMBER, default=3600.0, metavar="SECONDS",
        help="Replace a worker that has not answered for this many seconds, at least 1. [default: 3600]",
    ),
    cloup.option(
        "--drain", type=NUMBER, default=25.0, metavar="SECONDS",
        help="After SIGTERM, begin nothing new, and wait at most so long for the windows that run. [default: 25]",
    ),
    default="processes",
    help="How windows are computed: processes (of this machine) or ray.",
)  # fmt: skip
@cloup.option_group(
    "Reports and debugging",
    cloup.option(
        "--plan", is_flag=True,
        help="Show what would be computed, with a rough forecast of time and memory, and exit; DIR stays as it is.",
    ),
    cloup.option("--status", metavar="DIR", shell_complete=folders, help="Show the progress of a batch and exit."),
    cloup.option(
        "--clean", metavar="DIR", shell_complete=folders,
        help="Remove the finished windows of incomplete clips of a batch and exit; results stay.",
    ),
    cloup.option(
        "--events", type=Path, metavar="FILE", shell_complete=files,
        help="Append one JSON line per event to this file, too: each window and clip, with its time and memory.",
    ),
    take("strict", help="Refuse clips that are damaged or cut off; the others are done."),
    take("quiet"),
    take("verbose"),
)  # fmt: skip
def command(
    clips: str | None, output: str | None, status: str | None, clean: str | None, plan: bool, **options: Any
) -> None:
    """Remove what the masks cover from many clips.

    Options apply to every clip whose row in LIST has no value of its own. A clip that fails is reported and does not
    stop the others. The same command run again processes only what is not done yet.
    """
    if status:
        _show_status(status)
    elif clean:
        _clean(clean)
    elif not clips or not output:
        missing = "no clips" if not clips else "no output"
        raise SettingError("clips and an output, LIST -o DIR", missing, "See `vidinpaint batch --help`.")
    elif plan:
        _show_plan(clips, output, **options)
    else:
        result = _run(clips, output, **options)
        if not options["quiet"]:
            say(f"{result.summary()}\nsummary: {output.rstrip('/')}/summary.html", sys.stdout)
        result.check()


def _show_status(folder: str) -> None:
    from vidinpaint.execution.batch.status import counted, status

    statuses = status(folder)
    say("\n".join([*map(str, statuses), counted(statuses)]), sys.stdout)


def _clean(folder: str) -> None:
    from vidinpaint.execution.batch.status import clean

    say(f"work folders removed: {clean(folder)}", sys.stdout)


def _show_plan(clips: str, output: str, **options: Any) -> None:
    from vidinpaint.execution.batch.batch_forecast import forecast_batch

    total = forecast_batch(clips, output, *_arguments(**options), lambda line: say(line, sys.stdout))
    say(str(total), sys.stdout)
    total.check()


def _run(clips: str, output: str, **options: Any) -> "Result":
    from vidinpaint.execution.batch.batch_run import run_batch

    return run_batch(clips, output, *_arguments(**options), options["quiet"], options["events"])


def _arguments(**options: Any) -> tuple["Defaults", "WorkerOptions"]:
    from vidinpaint.execution.batch.validation import Defaults
    from vidinpaint.execution.jobs.worker_options import WorkerOptions
    from vidinpaint.execution.options import OPTION_SETTINGS

    defaults = Defaults(
        masks=options["mask"],
        pipeline=options["pipeline"],
        config=options["config"],
        settings=options["settings"],
        options={name: options[name] for name in OPTION_SETTINGS},
        name=options["name"],
        overwrite=options["overwrite"],
        strict=options["strict"],
        shared=options["shared"],
        share_mark=options["share_mark"],
    )
    workers = WorkerOptions(
        runner=options["runner"],
        workers=options["workers"],
        address=options["address"],
        gpus_per_worker=options["gpus_per_worker"],
        stall=options["stall"],
        drain=options["drain"],
    )
    return defaults, workers
