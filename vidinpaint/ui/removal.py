"""Preview, removal and redo: from what is marked and the options of the page to runs of `vidinpaint`."""

from dataclasses import replace
from fractions import Fraction
from pathlib import Path
from typing import Any

from vidinpaint.core.errors import MaskError, SettingError
from vidinpaint.core.shell_line import shell_line
from vidinpaint.ui import work
from vidinpaint.ui.options import Options
from vidinpaint.ui.output_names import free_name, full_path, masks_beside, plate_beside
from vidinpaint.ui.proxies import Proxies
from vidinpaint.ui.results import Result
from vidinpaint.ui.selection import Selection, objects_apart
from vidinpaint.ui.session import Session
from vidinpaint.video.atomic_output import check_output
from vidinpaint.video.containers.kinds import container_kind

PREVIEW_SECONDS, MOST_PREVIEWED = Fraction(2), 18  # frames


def preview(session: Session, frame: int, options: Options) -> None:
    """Start to make the result of a short time around a frame, in a small size and of some frames only.

    A longer time with fewer frames shows more of what is behind an object than a shorter time with all of them.

    Marks are inpainted, never un-blended: that takes more frames than these.
    """
    clip = session.opened()
    start = clip.frame_at(max(Fraction(0), clip.times[frame] - PREVIEW_SECONDS / 2))
    stop = clip.frame_at(clip.times[start] + PREVIEW_SECONDS) + 1
    step = -(-(stop - start) // MOST_PREVIEWED)
    frames = range(frame - (frame - start) // step * step, stop, step)  # the frame that is seen is one of them
    masks = [_masks(session, part, options, session.folder, frames) for part in objects_apart(session.selection)]
    folder = session.folder / f"preview_{session.version}_{frame}"
    scale = min(1.0, work.PREVIEW_LONGEST / max(clip.width, clip.height))
    grow = None if options.grow is None else round(options.grow * scale)
    small = replace(_for_tracked(session, options), config="preview", grow=grow, codec=Options.codec)
    plates = [str(plate.path) for plate in session.plates if not plate.is_limited]  # a preview has times of its own
    inputs = {**small.arguments(), "clean_plate": plates}
    arguments = {"clip": clip.path, "masks": masks, "folder": folder, "options": inputs}

    def show(_: None) -> None:
        session.show("preview", Result(folder, Proxies(folder), frames.start, frames.step))

    session.start("preview", work.preview, arguments, show)


def remove(session: Session, output: str, options: Options, overwrite: bool) -> None:
    """Add the whole removal to the queue, with a result that the user has named. Raises OutputError if it cannot be."""
    if not output.strip():
        raise SettingError("a name for the result", "an empty field", "Name a file, such as clean.mp4.")
    removal, command = _planned(session, output, options)
    if not removal.clip.is_dir():
        container_kind(str(removal.output))
    check_output(removal.output, str(removal.clip), overwrite)  # before masks are written
    removal = replace(removal, options={**removal.options, "overwrite": overwrite})
    _keep_places(session, removal, options)
    session.queue.add(removal, command, session.version)


def redo(session: Session, frames: range, options: Options) -> None:
    """Add to the queue that some frames of the result are made again, with what is marked now."""
    result = session.results.get("result")
    if result is None:
        raise SettingError("a result to make a part of again", "none", "Remove something first.")
    options = replace(options, config=Options.config, codec=Options.codec, layer=False)  # as they were
    removal, words = _inputs(session, result.path, options)
    span = f"{frames[0]}-{frames[-1]}"
    _keep_places(session, removal, options)
    command = shell_line(["vidinpaint", "redo", str(result.path), f"--span={span}", *words])
    session.queue.add(replace(removal, span=span), command, session.version)


def write_masks(session: Session, output: str, options: Options) -> None:
    """Start to write only the masks and clean plates that the command line names."""
    removal, _ = _planned(session, output, options)
    _keep_places(session, removal, options)
    session.start("masks", work.write_inputs, {"removal": removal}, lambda _: None)


def command_line(session: Session, output: str, options: Options) -> str:
    """What does the same as the button on the page."""
    return _planned(session, output, options)[1]


def _planned(session: Session, output: str, options: Options) -> tuple[work.Removal, str]:
    """The whole removal, and its command line."""
    path = full_path(output or "clean.mp4")
    removal, words = _inputs(session, path, options)
    more: dict[str, Any] = {}
    if all(item.kind in ("text", "mark") for item in session.selection):
        more["pipeline"] = "watermark_removal"  # they may be half-transparent: then what is below is un-blended
    else:
        if options.layer:
            layer = session.places.get((path, "layer")) or free_name(path.with_name(f"{path.stem}_layer.mov"))
            more["layer"] = str(layer)
        if not removal.clip.is_dir():
            more["keep_work"] = True
    words += ["--keep-work" if value is True else f"--{name}={value}" for name, value in more.items()]
    command = shell_line(["vidinpaint", "inpaint", str(removal.clip), *words, "-o", str(path)])
    return replace(removal, options={**removal.options, **more}), command


def _inputs(session: Session, output: Path, options: Options) -> tuple[work.Removal, list[str]]:
    """A removal with what the page says, and the words for it."""
    clip, masks, options = session.opened(), _placed_masks(session, output, options), _for_tracked(session, options)
    plates = {one: session.places.get((output, one.path)) or plate_beside(output, one) for one in session.plates}
    used = [f"{path}@{work.seconds(one.time)}" if one.is_limited else str(path) for one, path in plates.items()]
    words = [word for one in masks for word in ("--mask", str(one.path))]
    words += [*options.words(), *(f"--clean-plate={one}" for one in used)]
    arguments = {**options.arguments(), "clean_plate": used} if used else options.arguments()
    places = {one.path: path for one, path in plates.items()}
    return work.Removal(clip.path, masks, output, places, arguments), words


def _for_tracked(session: Session, options: Options) -> Options:
    """Objects are removed as by `--mask track:...`, with the parts that were missed, unless a margin was chosen."""
    if options.grow is None and any(item.kind == "object" for item in session.selection):
        return replace(options, settings=("mask_fit.tracked=true", *options.settings))
    return options


def _placed_masks(session: Session, output: Path, options: Options) -> list[work.Masks]:
    """Those of the whole clip, beside the output."""
    masks: list[work.Masks] = []
    for number, part in enumerate(objects_apart(session.selection)):
        taken = [*session.places.values(), *(one.path for one in masks)]
        place = session.places.get(_masks_key(session, output, options, number))
        place = place or masks_beside(output, all(item.kind == "area" for item in part), taken)
        masks.append(_masks(session, part, options, place, range(len(session.opened()))))
    return masks


def _keep_places(session: Session, removal: work.Removal, options: Options) -> None:
    """The same inputs for the same output stay where they are, so that a run that was stopped can be continued."""
    for number, masks in enumerate(removal.masks):
        session.places[_masks_key(session, removal.output, options, number)] = masks.path
    session.places.update({(removal.output, source): place for source, place in removal.plates.items()})
    if layer := removal.options.get("layer"):
        session.places[removal.output, "layer"] = Path(layer)


def _masks_key(session: Session, output: Path, options: Options, number: int) -> tuple[Any, ...]:
    return output, session.version, options.grow is None, number


def _masks(session: Session, part: Selection, options: Options, path: Path, frames: range) -> work.Masks:
    clip = session.opened()
    if not part:
        raise MaskError("something that is marked", "nothing", "Mark what is to be removed first.")
    return work.Masks(path, part, frames, clip.height, clip.width, options.grow is None)
