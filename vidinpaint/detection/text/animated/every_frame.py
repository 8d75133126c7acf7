"""`in_every_frame`: captions with all that their one mask leaves uncovered."""

from collections.abc import Iterator
from dataclasses import replace

import numpy as np

from vidinpaint.core.ranges import by_time
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.animated.caption import Caption
from vidinpaint.detection.text.animated.entrances import entrances_and_exits
from vidinpaint.detection.text.animated.highlights import Highlights
from vidinpaint.detection.text.animated.single_frames import SingleFrames
from vidinpaint.detection.text.animated.uncovered import uncovered_letters
from vidinpaint.detection.text.glow import with_glow
from vidinpaint.detection.text.panels.find import OnPanel, on_panel, own_panels
from vidinpaint.detection.text.panels.ornaments import ornaments
from vidinpaint.detection.text.panels.paragraphs import with_paragraphs


def in_every_frame(
    footage: Footage, captions: list[Caption], titles: list[Caption], others: list[Detection], search: SingleFrames
) -> list[Detection]:
    """Their lines, and detections with `shapes` for those that are animated.

    titles  captions that move, and have a mask for each frame already
    others  what else is masked
    """
    highlights = Highlights()
    captions, highlighted, on_panels = _in_colour(footage.for_step(0.25), captions, highlights)
    panels = own_panels(footage.for_step(0.05), on_panels, captions)
    highlighted = [caption for caption in highlighted if caption not in panels]
    captions = [replace(one, line=panels[one].at_rest) if one in panels else one for one in captions]
    captions = with_paragraphs(footage, captions, list(panels))
    in_middle = _in_middle(footage.for_step(0), titles)
    titles = [replace(title, line=with_glow(title.line, picture)) for title, picture in in_middle]
    lines = [caption.line for caption in captions]
    ends = [*entrances_and_exits(footage.for_step(0.25), captions)]
    ends += [end for one in panels.values() for end in one.on_its_way]
    ends += ornaments(footage.for_step(0.1), captions, ends)
    letters = uncovered_letters(footage.for_step(0.35), [*captions, *titles], [*others, *ends], search)
    moving = [title.line for title in titles]
    return [*lines, *moving, *ends, *letters, *highlights.in_all_frames(footage.for_step(0), highlighted)]


def _in_colour(
    footage: Footage, captions: list[Caption], highlights: Highlights
) -> tuple[list[Caption], list[Caption], list[OnPanel]]:
    """All captions with their glow, those with a highlighted word, and those on a panel; by their middle frames."""
    during = by_time(captions, lambda caption: caption.line.frames())
    plain, highlighted, on_panels = [], [], []
    for caption, picture in _in_middle(footage, captions):
        others = [other.box for other in during(caption.line.middle, caption.line.middle + 1) if other is not caption]
        if highlights.behind(caption, picture):
            highlighted.append(caption)
        else:
            plain.append(caption := replace(caption, line=with_glow(caption.line, picture)))
        if one := on_panel(caption, others, picture):
            on_panels.append(one)
    return [*plain, *highlighted], highlighted, on_panels


def _in_middle(footage: Footage, captions: list[Caption]) -> Iterator[tuple[Caption, np.ndarray]]:
    """Each with uint8 (H, W, 3) RGB, the frame in the middle of its time; in the order of these."""
    for caption in sorted(captions, key=lambda caption: caption.line.middle):
        yield caption, footage.rgb(caption.line.middle, caption.line.middle + 1)[0]
        footage.progress(len(footage) / len(captions))
