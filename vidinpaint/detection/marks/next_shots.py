"""`through_shots`: a mark that seems to come or go with a cut, in the shots beside its time.

The frames that show a mark are found by its brightness. Green letters can be exactly as bright as a blue sea behind
them, and then seem to be gone; the network for mattes also uses colour, and still finds them.
"""

from dataclasses import replace

from vidinpaint.core.ranges import Range
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.marks.confirmation import AROUND
from vidinpaint.detection.marks.view import SURE, view_of

SEEN = 0.15  # of a mask, that the network must recognise: 0.28 of such letters, up to 0.03 in 26 shots without a mark


def through_shots(footage: Footage, marks: list[Detection]) -> list[Detection]:
    """The same marks, also for the shots that show them and have no mark at their place yet."""
    marks = list(marks)
    for number, mark in sorted(enumerate(marks), key=lambda item: item[1].start - item[1].stop):
        taken = [one.frames() for one in marks if one.box.overlaps(mark.box)]
        marks[number] = mark if mark.repeated else _prolonged(footage, mark, taken)
    return marks


def _prolonged(footage: Footage, mark: Detection, taken: list[Range]) -> Detection:
    start, stop = mark.frames()
    ending, beginning = {shot[1]: shot for shot in footage.shots}, {shot[0]: shot for shot in footage.shots}

    def shows(shot: Range | None) -> bool:
        if shot is None or any(first < shot[1] and shot[0] < last for first, last in taken):
            return False
        wide = mark.box.expanded(AROUND, AROUND, footage.width, footage.height)
        view = view_of(footage, *shot, wide)
        return bool(view.enlarged(view.matte.changed > SURE)[mark.drawn(wide)].mean() > SEEN)

    while shows(ending.get(start)):
        start = ending[start][0]
    while shows(beginning.get(stop)):
        stop = beginning[stop][1]
    return replace(mark, start=start, stop=stop)
