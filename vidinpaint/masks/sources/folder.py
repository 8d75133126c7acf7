"""A folder with one image per frame of the clip, or with one image for all frames."""

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

import numpy as np

from vidinpaint.core.errors import MaskError
from vidinpaint.core.natural_order import natural_order
from vidinpaint.core.numbering import missing_numbers, numbers_of, ranges_in_words, ranges_of
from vidinpaint.core.phrases import number_of, quoted
from vidinpaint.masks.mask_image import EXTENSIONS, read_mask_image
from vidinpaint.masks.sources.interface import MaskSource, ReadMasks, TargetClip
from vidinpaint.masks.sources.recent_masks import RecentMasks


@dataclass(frozen=True)
class Folder(MaskSource):
    """A folder of images, one per frame of the clip in natural order or, for numbered frames, by the numbers."""

    path: Path

    @classmethod
    def accepts(cls, source: object) -> bool:
        return isinstance(source, Path) and source.is_dir()

    def open(self, clip: TargetClip) -> np.ndarray | ReadMasks:
        """See `MaskSource`."""
        images = self._images(clip)
        if len(images) == 1:
            return read_mask_image(images[0], clip.size)
        ways = (self._by_number, self._with_gaps, self._in_order)
        of_frame = next(found for way in ways if (found := way(images, clip)) is not None)
        nothing = np.zeros((clip.size.height, clip.size.width), bool)

        def read(start: int, stop: int) -> np.ndarray:
            paths = map(of_frame.get, range(start, stop))
            return np.stack([read_mask_image(path, clip.size) if path else nothing for path in paths])

        return RecentMasks(read, (clip.size.height, clip.size.width))

    def _by_number(self, images: list[Path], clip: TargetClip) -> Mapping[int, Path] | None:
        """The image of each frame that the mask applies to; None unless both frames and masks are numbered."""
        numbers = numbers_of([image.stem for image in images])
        if numbers is None or clip.numbers is None:
            return None
        by_number = dict(zip(numbers, images))
        wanted = dict(enumerate(clip.numbers[clip.processed][clip.first : clip.stop], clip.first))
        missing = [number for number in wanted.values() if number not in by_number]
        astray = sorted(set(numbers) - set(clip.numbers))
        if missing and astray:
            found = f"none for {ranges_in_words(ranges_of(missing))} in {quoted(self.path)}"
            found += f", and some for {ranges_in_words(ranges_of(astray))}, of which there is no frame"
            remedy = "Rename the masks to the numbers of their frames; a frame without anything to inpaint needs none."
            raise MaskError("a mask of the same number for each frame", found, remedy)
        if missing:
            clip.note(f"frames without a mask in {self.path.name!r}: {ranges_in_words(ranges_of(missing))}")
        if astray:
            clip.note(
                f"masks in {self.path.name!r} that are not used, because no frame has their number: "
                f"{ranges_in_words(ranges_of(astray))}"
            )
        return {frame: by_number[number] for frame, number in wanted.items() if number in by_number}

    def _with_gaps(self, images: list[Path], clip: TargetClip) -> Mapping[int, Path] | None:
        """The images by the frames that they are numbered after, if some are missing; None if they do not tell.

        Programs that write masks leave out frames in which they find nothing. They count from 0 or from 1: only the
        first or the last frame tells which. Masks without a gap between them may be those of a shorter clip.
        """
        numbers = numbers_of([image.stem for image in images])
        if numbers is None or clip.numbers is not None or len(images) in (len(clip.pts), clip.total):
            return None
        lowest, highest = min(numbers), max(numbers)
        from_0, from_1 = lowest == 0 and highest < clip.total, lowest > 0 and highest == clip.total
        if not (from_0 or from_1) or len(images) == highest - lowest + 1:
            return None
        first = min(lowest, 1) + clip.processed.start
        of_frame = {number - first: image for number, image in zip(numbers, images)}
        missing = ranges_in_words(ranges_of({*range(len(clip.pts))} - of_frame.keys()))
        clip.note(f"frames without a mask in {self.path.name!r}, counted from 0: {missing}")
        return of_frame

    def _in_order(self, images: list[Path], clip: TargetClip) -> Mapping[int, Path]:
        if len(images) == clip.total:
            self._note_gaps(images, clip)
            images = images[clip.processed]
        if len(images) != len(clip.pts):
            raise MaskError(
                f"a folder with one image or with {clip.total}, one for each frame of the clip",
                f"{number_of(len(images), 'image')} in {quoted(self.path)}",
                "Write one mask for each frame, limit them to a part of the clip with @START-END, or let the object "
                f"be followed where a mask is missing, with track:{self.path}.",
            )
        return dict(enumerate(images))

    def _note_gaps(self, images: list[Path], clip: TargetClip) -> None:
        gaps = missing_numbers(numbers_of([image.stem for image in images]) or ())
        if gaps:
            clip.note(
                f"missing in the numbers of the masks in {self.path.name!r}: {ranges_in_words(gaps)}; they are paired "
                "with the frames in order"
            )

    def _images(self, clip: TargetClip) -> list[Path]:
        try:
            files = natural_order(file for file in self.path.iterdir() if file.is_file())
        except OSError as error:
            actual = f"{quoted(self.path)}, which cannot be read"
            raise MaskError("a folder of masks", actual, "Check its permissions.") from error
        shown = [file for file in files if not file.name.startswith(".")]
        images = [file for file in shown if file.suffix.lower() in EXTENSIONS]
        others = [file.name for file in shown if file not in images]
        if others:
            names = ", ".join(map(repr, others[:3])) + (f" and {len(others) - 3} more" if others[3:] else "")
            if not images:
                actual = f"{quoted(self.path)} with nothing but {names}"
                raise MaskError("a folder with images that can be read", actual, "Convert the masks to .png.")
            clip.note(f"files in {self.path.name!r} that are not used, because they cannot be read as images: {names}")
        return images
