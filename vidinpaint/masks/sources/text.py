"""Burnt-in subtitles and captions, found by looking at the clip."""

from dataclasses import dataclass
from typing import ClassVar

from vidinpaint.core.settings import setting
from vidinpaint.detection.area import Area
from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.glyph_network import GLYPHS
from vidinpaint.detection.text.network import DETECTOR, LineDetector
from vidinpaint.detection.text.probability_map import FindLines
from vidinpaint.detection.text.reading import READER
from vidinpaint.detection.text.search import find_text
from vidinpaint.detection.text.stroke_lines import stroke_lines
from vidinpaint.detection.text.wording import Wording
from vidinpaint.masks.sources.interface import DetectingSource
from vidinpaint.weights.catalogue import Learned, Weights, find

BY_STROKES = (
    "text was searched for by its strokes, which is worse than the network: faint lines are missed, and rows of "
    "windows or leaves may be taken for text; look at the masks, or leave out method=strokes"
)
OF_THE_SCENE = "text that seems to be a part of the scene is left alone: text:scene=true masks that, too"


@dataclass(frozen=True)
class Text(DetectingSource, Learned):
    """Burnt-in subtitles, captions and credits, masked per glyph with outline, shadow and shaded box.

    Text that belongs to the scene, such as signs and shirts, is left alone; so are logos, which `mark` finds.
    """

    area: str = setting("", "Only lines in it: lower, corners ... or a box x,y,w,h; several joined by '+'.")
    keep: str = setting("", "Lines in it are left alone: written as `area`.")
    matching: str = setting(
        "", "Only lines whose text has it: a regular expression, or a script: latin, chinese or digits."
    )
    keep_matching: str = setting("", "Lines whose text has it are left alone: written as `matching`.")
    scene: bool = setting(False, "Whether text that belongs to the scene, such as signs, is masked as well.")
    method: str = setting(
        "network",
        "How lines are found: by a network, or by their strokes, which is worse.",
        choices=("network", "strokes"),
    )
    size: int = setting(
        640, "Longer side of the picture in which the network looks for lines.", low=160, high=4096, unit="pixels"
    )
    weights: str = setting("", "A name that `vidinpaint models` lists, or a file; empty: the first installed.")

    known_weights: ClassVar[tuple[Weights, ...]] = (DETECTOR, READER, GLYPHS)

    def __post_init__(self) -> None:
        super().__post_init__()
        Area.parse(self.area, "text.area")
        Area.parse(self.keep, "text.keep")
        Wording.parse(self.matching, "text.matching")
        Wording.parse(self.keep_matching, "text.keep_matching")

    def detect(self, footage: Footage) -> list[Detection]:
        """See `DetectingSource`. Raises WeightsError for weights that are missing, damaged or of another network."""
        only, without = Area.parse(self.area, "text.area"), Area.parse(self.keep, "text.keep")
        by_wording = bool(self.matching or self.keep_matching)
        return self._matching(find_text(footage, self.finder(), only, without, self.scene, read=by_wording))

    def caveats(self) -> list[str]:
        """See `DetectingSource`."""
        return [BY_STROKES] if self.method == "strokes" else []

    def advice(self) -> list[str]:
        """See `DetectingSource`."""
        return [] if self.scene else [OF_THE_SCENE]

    def _matching(self, lines: list[Detection]) -> list[Detection]:
        """Those lines that count by what they say."""
        if self.matching:
            wanted = Wording.parse(self.matching, "text.matching")
            lines = [line for line in lines if wanted.fits(line.text)]
        if self.keep_matching:
            kept = Wording.parse(self.keep_matching, "text.keep_matching")
            lines = [line for line in lines if not kept.fits(line.text)]
        return lines

    def finder(self) -> FindLines:
        """What finds the lines in a picture. Raises WeightsError for weights that are missing."""
        if self.method == "strokes":
            return stroke_lines
        return LineDetector(find("text", self.weights, self.known_weights), self.size).lines
