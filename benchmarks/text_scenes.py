"""Random moving pictures, and random texts to impose on them, for `text_examples.py`."""

import json
from dataclasses import dataclass, replace
from pathlib import Path

import cv2
import numpy as np
from imposed_subtitles import BLACK, GREY, SPACING, WHITE, YELLOW, Look, drawn

from vidinpaint.core.window import Box

HELD_OUT = {"breakdance", "holland_film", "reef", "tennis", "cups", "camel", "old_street", "car_roundabout"}
HELD_OUT_FONTS = ("lato", "comic-neue")  # folders
FRAMES = 48
HEIGHTS = (240, 240, 288, 360, 360, 432, 480, 540)  # of a clip
WIDEST = 16 / 9  # of the frame, in heights
TEXTS = 14  # subtitles tried for each clip
SIZES = 8.0, 60.0  # pixels of a font
CREDITS = 0.2  # part of the clips
APART = 8  # pixels between two subtitles
FONTS = Path("/usr/share/fonts")
HAN_FONTS = ("cjk", "wqy")  # in the names of files
HAN = "的一是不了在人有我他这个们中来上大为和国地到以说时要就出会可也你对生能而子那得于着下自之年过发后作里"
HANGUL_FONTS = ("nanum",)
HANGUL = "가나다라마바사아자차카타파하고노도로모보소오조호기니디리미비시이지히은는을를에의한국어있습니다요"
WORDS = (Path(__file__).parent.parent / "README.md").read_text(encoding="utf-8").split()

Random = np.random.Generator


@dataclass(frozen=True)
class Text:
    """Lines that are shown in the frames start:stop.

    colour   float32 (h, w, 3), 0 to 255
    opacity  float32 (h, w), 0 to 1
    x, y     where its upper left corner is in frame 0, pixels
    dx, dy   pixels by which it moves from frame to frame
    fade     frames over which it fades in and out
    letters  their colour, which changes to `sung` from the left to the right, as for karaoke. Default: it does not
    """

    start: int
    stop: int
    colour: np.ndarray
    opacity: np.ndarray
    x: float
    y: float
    dx: float = 0.0
    dy: float = 0.0
    fade: int = 0
    letters: tuple[int, int, int] = WHITE
    sung: tuple[int, int, int] | None = None

    @property
    def moves(self) -> bool:
        return bool(self.dx or self.dy)

    def shift(self, frames: int) -> tuple[int, int]:
        """Whole pixels by which it has moved after some frames."""
        return round(self.dx * frames), round(self.dy * frames)

    def shown(self, frame: int) -> float:
        """The part of the full opacity that a frame shows, 0 to 1."""
        if not self.start <= frame < self.stop:
            return 0.0
        return min(1.0, (frame - self.start + 1) / (self.fade + 1), (self.stop - frame) / (self.fade + 1))

    def opacity_in(self, box: Box, frame: int) -> np.ndarray:
        """float32 (box.height, box.width): its full opacity where it is in a frame."""
        return self._placed(self.opacity, box, frame)

    def over(self, picture: np.ndarray, frame: int) -> np.ndarray:
        """The picture uint8 (H, W, 3) with the text over it."""
        height, width = self.opacity.shape
        place = Box(int(self.x + self.dx * frame) - 1, int(self.y + self.dy * frame) - 1, width + 3, height + 3)
        seen = place.intersection(Box(0, 0, picture.shape[1], picture.shape[0]))
        if not self.shown(frame) or seen is None:
            return picture
        colour = self.colour
        if self.sung is not None:
            colour = colour.copy()
            done = colour[:, : int(width * (frame - self.start) / (self.stop - self.start))]
            done[np.abs(done - np.array(self.letters, np.float32)).max(-1) < 40] = self.sung
        premultiplied = self._placed(colour * self.opacity[..., None], seen, frame)
        opacity = self.opacity_in(seen, frame)[..., None]
        picture, shown = picture.copy(), self.shown(frame)
        picture[seen.slices] = np.round(picture[seen.slices] * (1 - shown * opacity) + shown * premultiplied)
        return picture

    def _placed(self, layer: np.ndarray, box: Box, frame: int) -> np.ndarray:
        x, y = self.x + self.dx * frame - box.x, self.y + self.dy * frame - box.y
        move = np.array([[1.0, 0.0, x], [0.0, 1.0, y]])
        return cv2.warpAffine(layer, move, (box.width, box.height), flags=cv2.INTER_LINEAR)


@dataclass(frozen=True)
class Sources:
    """Files of clips, photos, and fonts by script."""

    clips: list[Path]
    photos: list[Path]
    fonts: dict[str, list[str]]


def sources(data: Path, held_out: bool) -> Sources:
    """What training may use of the development data, or what is held out."""
    marked = json.loads((data / "clips2" / "marks.json").read_text())
    paths = [path for folder in ("clips", "clips2") for path in sorted((data / folder).glob("*.mp4"))]
    clips = [path for path in paths if path.stem not in marked and (path.stem in HELD_OUT) == held_out]
    photos = sorted((data / "photos" / ("val" if held_out else "train")).glob("*"))
    files = [path for path in sorted(FONTS.rglob("*")) if path.suffix in (".ttf", ".otf", ".ttc")]
    scripts: dict[str, list[str]] = {"latin": [], "han": [], "hangul": []}
    for path in files:
        if any(name in path.name.lower() for name in HAN_FONTS):
            scripts["han"].append(str(path))
        elif any(name in path.parts for name in HANGUL_FONTS):
            scripts["hangul"].append(str(path))
        elif any(name in path.parts for name in HELD_OUT_FONTS) == held_out and _has_latin(str(path)):
            scripts["latin"].append(str(path))
    return Sources(clips, photos, scripts)


def _has_latin(font: str) -> bool:
    """Whether two letters look different: a font without them draws the same box for both."""
    pictures = [np.zeros((40, 40), np.uint8) for _ in range(2)]
    for picture, letter in zip(pictures, "ge"):
        cv2.putText(picture, letter, (5, 30), (255, 255, 255), cv2.FontFace(font), 24)
    return not np.array_equal(pictures[0], pictures[1])


def random_footage(random: Random, sources: Sources) -> list[np.ndarray]:
    """Frames uint8 (H, W, 3) RGB from anywhere in a clip, or of a photo that pans, zooms or stands still."""
    height = int(random.choice(HEIGHTS))
    if random.random() < 0.4:
        return _photo(random, sources.photos[int(random.integers(len(sources.photos)))], height)
    capture = cv2.VideoCapture(str(sources.clips[int(random.integers(len(sources.clips)))]))
    count, wide, tall = (int(capture.get(key)) for key in (7, 3, 4))
    height = min(height, tall) // 2 * 2
    for _ in range(int(random.integers(0, max(1, count - FRAMES)))):
        capture.grab()
    frames = []
    while len(frames) < FRAMES and (read := capture.read())[0]:
        small = cv2.resize(read[1], (wide * height // tall // 2 * 2, height), interpolation=cv2.INTER_AREA)
        frames.append(np.ascontiguousarray(small[..., ::-1]))
    return frames


def _photo(random: Random, path: Path, height: int) -> list[np.ndarray]:
    picture = cv2.imread(str(path))[..., ::-1]
    width = int(height * min(WIDEST, picture.shape[1] / picture.shape[0])) // 2 * 2
    still = random.random() < 0.35
    first, last = (random.uniform(1.0, 1.3) * max(height / picture.shape[0], width / picture.shape[1]) for _ in "12")
    room = [random.uniform(0, 1, 2) for _ in "12"]
    frames = []
    for part in np.zeros(FRAMES) if still else np.linspace(0, 1, FRAMES):
        scale = first + part * (last - first)
        free = scale * np.array(picture.shape[1::-1]) - (width, height)
        x, y = (room[0] + part * (room[1] - room[0])) * free
        move = np.array([[scale, 0, -x], [0, scale, -y]])
        frames.append(
            cv2.warpAffine(picture, move, (width, height), flags=cv2.INTER_LINEAR, borderMode=cv2.BORDER_REFLECT)
        )
    if random.random() < 0.3:  # credits are often shown over a darkened picture, and titles over a nearly white one
        level, part = float(random.choice([0, 0, 255])), random.uniform(0.4, 1)
        frames = [np.round(frame * (1 - part) + level * part).astype(np.uint8) for frame in frames]
    return frames


def random_look(random: Random, fonts: dict[str, list[str]], size: float) -> tuple[Look, str]:
    """A look whose size is in pixels, and its script."""
    script = str(random.choice(["latin", "han", "hangul"], p=[0.82, 0.12, 0.06]))
    script = script if fonts[script] else "latin"
    colours = [WHITE, WHITE, WHITE, WHITE, YELLOW, GREY, tuple(map(int, random.integers(60, 255, 3))), BLACK]
    soft = (random.uniform(0, 0.08), float(random.choice([0, 0.03, 0.06, 0.1])))
    outline = float(random.choice([0, 0, 0.03, 0.05, 0.07, 0.1]))
    shadow = soft if random.random() < (0.3 if outline else 0.45) else None
    look = Look(
        font=str(random.choice(fonts[script])),
        size=size,
        colour=colours[random.integers(len(colours))],
        outline=outline,
        shadow=shadow,
        shadow_opacity=random.uniform(0.4, 1),
        box=random.uniform(0.3, 1) if random.random() < 0.1 else 0.0,
        fade=int(random.choice([0, 0, 0, 4, 8, 12])),
    )
    return look, script


def random_words(random: Random, letters: int, script: str) -> str:
    if script != "latin":
        return "".join(random.choice(list(HAN if script == "han" else HANGUL), max(2, letters // 2)))
    first = int(random.integers(len(WORDS)))
    text = " ".join([*WORDS, *WORDS][first : first + letters])[:letters].strip() or "and"
    return text.upper() if random.random() < 0.15 else text


def _drawn(random: Random, look: Look, script: str, count: int, width: int) -> tuple[np.ndarray, np.ndarray]:
    """Colour and opacity of some lines, as wide as the frame, without what is empty above and below."""
    letters = max(3, int(0.85 * width / (0.6 * look.size)))
    lines = tuple(random_words(random, int(random.integers(2, letters + 1)), script) for _ in range(count))
    height = int((SPACING * count + 1.6) * look.size)
    colour, opacity = drawn(
        replace(look, size=look.size / height), lines, height, width, bottom=0.8 * look.size / height
    )
    rows = np.flatnonzero((opacity > 0.004).any(1))
    shown = slice(rows[0], rows[-1] + 1) if len(rows) else slice(0, 1)
    return colour[shown], opacity[shown]


def random_texts(random: Random, sources: Sources, frames: int, height: int, width: int) -> list[Text]:
    """Subtitles that do not touch each other, or credits."""
    if random.random() < CREDITS:
        return [_credits(random, sources, frames, height, width)]
    chosen: list[Text] = []
    taken = np.zeros((height, width), np.uint8)
    whole = Box(0, 0, width, height)
    for _ in range(TEXTS):
        text = _subtitle(random, sources, frames, height, width)
        own = (text.opacity_in(whole, 0) > 0.02).astype(np.uint8)
        if own.any() and not (cv2.dilate(own, np.ones((2 * APART + 1,) * 2)) & taken).any():
            taken |= own
            chosen.append(text)
    return chosen


def _subtitle(random: Random, sources: Sources, frames: int, height: int, width: int) -> Text:
    """Anywhere in the frame; the middle frame shows it."""
    size = float(np.exp(random.uniform(*np.log((SIZES[0], min(SIZES[1], 0.14 * height))))))
    look, script = random_look(random, sources.fonts, size)
    colour, opacity = _drawn(random, look, script, 1 + (random.random() < 0.3), width)
    start = int(random.integers(0, frames // 2 - 6)) * (random.random() > 0.12)
    stop = frames if random.random() < 0.12 else int(random.integers(frames // 2 + 6, frames + 1))
    x, y = random.uniform(-0.1, 0.1) * width, random.uniform(0, max(1, height - len(opacity)))
    sung = tuple(map(int, random.integers(30, 255, 3))) if random.random() < 0.1 else None
    return Text(start, stop, colour, opacity, round(x), round(y), 0, 0, look.fade, look.colour, sung)  # type: ignore[arg-type]


def _credits(random: Random, sources: Sources, frames: int, height: int, width: int) -> Text:
    """Many lines of one look, which move upwards, or to the left as in a ticker."""
    size = random.uniform(0.035, 0.08) * height
    look, script = random_look(random, sources.fonts, max(SIZES[0], size))
    colour, opacity = _drawn(random, look, script, int(random.integers(3, 12)), width)
    speed = -random.uniform(0.5, 4) * height / 480
    speed = round(2 * speed) / 2 or -1.0
    dx, dy = (speed, 0.0) if random.random() < 0.2 else (0.0, speed)
    x, y = -dx * frames / 2, random.uniform(0, max(1, height - len(opacity))) - dy * frames / 2
    return Text(0, frames, colour, opacity, x, y, dx, dy)
