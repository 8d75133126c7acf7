"""What stages with inpainters share: an inpainter by its name, and what is done with its result."""

from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from typing import Any

import numpy as np

from vidinpaint.core.canvas import InpaintImage
from vidinpaint.core.errors import SettingError
from vidinpaint.core.registry import build, load, names
from vidinpaint.core.settings import Settings, setting
from vidinpaint.inpainters.exemplar.patchmatch import PatchMatch
from vidinpaint.inpainters.exemplar.plain_bars import continue_bars
from vidinpaint.inpainters.interface import ImageInpainter, VideoInpainter, inpaint_array
from vidinpaint.inpainters.pde.coherence import Coherence
from vidinpaint.inpainters.pde.harmonic import Harmonic
from vidinpaint.weights.running import check_devices_of, hardware_for

Options = Mapping[str, Mapping[str, Any]]


@dataclass(frozen=True)
class UsesInpainters(Settings):
    """A stage that uses inpainters; `options` holds the settings of each by its name."""

    options: Options = field(default_factory=dict)

    def __post_init__(self) -> None:
        super().__post_init__()
        for name in self.options:
            build_inpainter(name, self.options)

    def check_available(self) -> None:
        """See `Graph.check_available`."""
        for inpainter in self._chosen():
            inpainter.check_available()

    def check_devices(self) -> None:
        """See `Graph.check_devices`."""
        check_devices_of(*self._chosen())

    @property
    def needs(self) -> str:
        """See `Graph.needs`."""
        return hardware_for(*self._chosen())

    def _chosen(self) -> list[ImageInpainter | VideoInpainter]:
        """The inpainters that its settings `method` and `..._method` name."""
        chosen = (getattr(self, one.name) for one in fields(self) if one.name.endswith("method"))
        return [build_inpainter(name, self.options) for name in chosen]

    def method_classes(self) -> dict[str, type]:
        """Every inpainter that can be chosen, by the name under which `options` may hold its settings."""
        return inpainter_classes()


def detail_setting() -> Any:
    """The setting of every stage that reduces the detail of an inpainter."""
    return setting(1.0, "Fraction of the method's detail that is kept: 1 keeps all, 0 is smooth.", low=0, high=1)


def curation_setting() -> Any:
    """The setting of every stage that curates patches."""
    return setting(True, "Whether bundled networks draw thin masks, lead patchmatch in others, and correct its result.")


def inpainter_classes(kind: type = object) -> dict[str, type]:
    """Every inpainter of one kind, by its name; imports all of them."""
    classes = {name: load("inpainters", name) for name in names("inpainters")}
    return {name: inpainter for name, inpainter in classes.items() if issubclass(inpainter, kind)}


def build_inpainter(name: str, options: Options) -> ImageInpainter | VideoInpainter:
    """An inpainter with its settings, which `options` holds by the name of the inpainter."""
    built: ImageInpainter | VideoInpainter = build("inpainters", name, options.get(name, {}))
    return built


def image_synthesis(name: str, options: Options, detail: float, curation: bool = False) -> InpaintImage:
    """A function that inpaints one image: (float32 (H, W, 3), mask bool (H, W)) -> float32 (H, W, 3).

    detail    0 to 1: fraction of the difference from a smooth continuation of the lines that is kept
    curation  whether patches are `curated`; the results of other methods never are. Default: False
    Raises SettingError for an unknown inpainter, and for one that inpaints only whole videos.
    """
    inpainter = build_inpainter(name, options)
    if not isinstance(inpainter, ImageInpainter):
        raise SettingError("an inpainter for images", f"{name!r}, which is for videos", "Choose another method.")
    return _Synthesis(inpainter, detail, curation)


def is_thread_safe(synthesise: InpaintImage) -> bool:
    """Whether several threads may call it at once; that is not asked of networks, nor of other packages' methods."""
    return isinstance(synthesise, _Synthesis) and type(synthesise.inpainter) in (PatchMatch, Coherence)


@dataclass(frozen=True)
class _Synthesis:
    inpainter: ImageInpainter
    detail: float
    curation: bool

    def __call__(self, image: np.ndarray, mask: np.ndarray) -> np.ndarray:
        inpainter = self.inpainter
        if type(inpainter) is PatchMatch and inpainter.lines:
            image, mask = continue_bars(image, mask)
            if not mask.any():
                return image
        if self.curation and type(inpainter) is PatchMatch:
            result = inpainter.inpaint_curated(image, mask)
        else:
            result = inpaint_array(inpainter, image, mask)
        if self.detail == 1 or isinstance(inpainter, Harmonic):
            return result
        smooth = inpaint_array(Coherence(), image, mask)
        return np.where(mask[..., None], smooth + np.float32(self.detail) * (result - smooth), result)
