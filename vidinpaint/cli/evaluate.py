"""`vidinpaint evaluate`: measures a result against the true clip, or a folder of results against true ones."""

import json
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Any

import cloup

from vidinpaint.cli.command import Command, examples, say
from vidinpaint.cli.options import take
from vidinpaint.cli.values import files
from vidinpaint.core.errors import SettingError

if TYPE_CHECKING:
    from vidinpaint.core.progress import Progress
    from vidinpaint.evaluation.distribution.evaluation import DistributionEvaluation
    from vidinpaint.evaluation.evaluation import Evaluation
    from vidinpaint.evaluation.protocols.evaluation import ProtocolEvaluation

STANDARD_OUTPUT = "-"


@cloup.command(
    "evaluate",
    cls=Command,
    short_help="Measure a result against the true clip.",
    epilog=examples(
        "vidinpaint evaluate clean.mp4 --truth original.mp4 --mask mask.png --json figures.json",
        "vidinpaint evaluate clean.mp4 --truth original.mp4 --mask mask.png --perceptual",
        "vidinpaint evaluate results/ --truth originals/ --distribution",
        "vidinpaint evaluate results/ --truth DAVIS/JPEGImages/480p --protocol propainter",
    ),
)
@cloup.argument(
    "output", metavar="OUT", shell_complete=files,
    help="The result: a video file or a folder of frames; with --distribution, a folder of images or of clips; with "
    "--protocol, a folder of clips.",
)  # fmt: skip
@cloup.option_group(
    "Comparison",
    cloup.option(
        "--truth", required=True, metavar="CLIP", shell_complete=files,
        help="The true clip, without what was removed: a video file or a folder of frames; with --distribution, a "
        "folder of true images or clips.",
    ),
    take("mask", help="The masks that were inpainted, as for `vidinpaint inpaint`. May be repeated. "
         "[required without --distribution or --protocol]"),
    take("grow", default=0, show_default=True),
    take("resize_mask", default=False),
)  # fmt: skip
@cloup.option_group(
    "Published protocols",
    cloup.option(
        "--protocol", type=cloup.Choice(["propainter"]),
        help="Score a folder of clips as the tables of ProPainter, E2FGVI and STTN do, without masks: PSNR and SSIM "
        "of whole frames of 432 x 240 pixels.",
    ),
)  # fmt: skip
@cloup.option_group(
    "Metrics of networks",
    cloup.option(
        "--perceptual", is_flag=True,
        help="Also measure deep feature distance and LPIPS, as far as their weights are there.",
    ),
    cloup.option(
        "--distribution", is_flag=True,
        help="Measure how much the images of two folders look alike as sets, without masks: FID, KID and, for "
        "folders of clips, VFID.",
    ),
    cloup.option(
        "--weights", multiple=True, metavar="FILE", shell_complete=files,
        help="Weights for these metrics: AlexNet or VGG16 (LPIPS), FID's Inception, I3D (VFID). May be repeated. "
        "[default: those in the weights folder, see `vidinpaint models`]",
    ),
)  # fmt: skip
@cloup.option_group(
    "Reports and debugging",
    cloup.option(
        "--json", "json_file", is_flag=False, flag_value=STANDARD_OUTPUT, metavar="[FILE]", shell_complete=files,
        help="Print JSON instead of the table; with FILE, print the table and write JSON to FILE.",
    ),
    take("quiet", help="Show no progress bar."),
    take("verbose"),
)  # fmt: skip
def command(
    output: str,
    truth: str,
    distribution: bool,
    protocol: str | None,
    json_file: str | None,
    quiet: bool,
    **options: Any,
) -> None:
    """Measure a result against the true clip: PSNR, SSIM, MS-SSIM, HaarPSI, warping error and flicker."""
    from vidinpaint.core.progress import ProgressBar, SilentProgress
    from vidinpaint.core.report import write_text

    progress = SilentProgress() if quiet else ProgressBar()
    evaluation: DistributionEvaluation | Evaluation | ProtocolEvaluation
    if protocol:
        evaluation = _protocol(output, truth, progress, protocol, distribution=distribution, **options)
    else:
        evaluation = (_distributions if distribution else _clips)(output, truth, progress, **options)
    text = json.dumps(evaluation.to_json(), indent=2)
    if json_file and json_file != STANDARD_OUTPUT:
        write_text(Path(json_file), text + "\n")
    say(text if json_file == STANDARD_OUTPUT else evaluation.table(), sys.stdout)


def _clips(output: str, truth: str, progress: "Progress", mask: tuple[str, ...], **options: Any) -> "Evaluation":
    from vidinpaint.api import evaluate

    if not mask:
        raise SettingError("--mask, what was inpainted", "none", "Add it, or --distribution for two folders of images.")
    return evaluate(output, truth, list(mask), progress=progress, **options)


def _distributions(
    output: str, truth: str, progress: "Progress", weights: tuple[str, ...], **others: Any
) -> "DistributionEvaluation":
    from vidinpaint.api import evaluate_distribution

    _require_none(others, "--distribution", "options of pairs and masks")
    return evaluate_distribution(output, truth, weights=weights, progress=progress)


def _protocol(output: str, truth: str, progress: "Progress", protocol: str, **others: Any) -> "ProtocolEvaluation":
    from vidinpaint.evaluation.protocols.evaluate import evaluate_protocol

    _require_none(others, "--protocol", "masks and other metrics")
    return evaluate_protocol(output, truth, protocol=protocol, progress=progress)


def _require_none(others: dict[str, Any], option: str, kinds: str) -> None:
    unused = [f"--{name.replace('_', '-')}" for name, value in others.items() if value]
    if unused:
        remedy = f"Leave it out, or compare two clips without {option}."
        raise SettingError(f"{option} without {kinds}", unused[0], remedy)
