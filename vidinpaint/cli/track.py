"""`vidinpaint track`: follows an object from a box or a mask, and writes its masks."""

import sys
from typing import Any

import cloup

from vidinpaint.cli.command import Command, examples, say
from vidinpaint.cli.options import mask_output_options, take
from vidinpaint.cli.values import files
from vidinpaint.core.shell_line import shell_line


@cloup.command(
    "track",
    cls=Command,
    short_help="Follow an object that moves.",
    epilog=examples(
        "vidinpaint track clip.mp4 --box 90,40,60,120@2.5 -o masks",
        "vidinpaint track clip.mp4 --box 90,40,60,120@2.5+corrected.png@4 -o masks",
        "vidinpaint inpaint clip.mp4 --mask masks --grow auto -o clean.mp4",
    ),
)
@cloup.argument("clip", metavar="CLIP", shell_complete=files, help="The clip: a video file or a folder of frames.")
@cloup.option_group(
    "Object",
    cloup.option(
        "--box", "objects", multiple=True, required=True, metavar="BOX@TIME",
        help="Where the object is: x,y,width,height in pixels, and when, in seconds or mm:ss; or mask.png@TIME, which "
        "is kept as it is. Several of the same object are joined by +. Repeat the option for further objects.",
    ),
    cloup.option(
        "--tracker", metavar="NAME", shell_complete=files,
        help="sam2 for SAM 2, whose weights you provide (see `vidinpaint models`), or the folder of its weights. "
        "[default: the tracker that comes with vidinpaint]",
    ),
    take("start"),
    take("end"),
    take("rate"),
)  # fmt: skip
@mask_output_options()
@cloup.option_group("Reports and debugging", take("strict"), take("quiet"), take("verbose"))
def command(clip: str, objects: tuple[str, ...], output: str | None, quiet: bool, **options: Any) -> None:
    """Follow objects that move, and write masks that can be looked at, edited and inpainted."""
    from vidinpaint.api import track
    from vidinpaint.core.progress import ProgressBar, SilentProgress

    found = track(clip, objects, output, progress=SilentProgress() if quiet else ProgressBar(), **options)
    if not quiet:
        say("\n".join(found.lines), sys.stdout)
        if output:
            words = shell_line(["--mask", output, "--grow", "auto"])
            say(f"note: inpaint with {words}; without --grow auto, parts that the masks have missed stay", sys.stderr)
