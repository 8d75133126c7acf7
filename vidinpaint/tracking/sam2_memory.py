"""`Sam2Memory`: what SAM 2 has seen of an object; it holds a few frames, however long the clip is.

Imports torch and transformers, so it is imported only when used.
"""

from collections.abc import Collection
from functools import lru_cache
from pathlib import Path
from typing import Any

import numpy as np
import torch

from vidinpaint.core.errors import WeightsError
from vidinpaint.core.window import Box
from vidinpaint.tracking.view import reduced_mask
from vidinpaint.weights.network_folder import last_change, network_from_folder, one_error, quiet
from vidinpaint.weights.running import deterministic

OBJECT = 0  # there is one object in each memory
CPU_SIDE = 384
"""Pixels of a side of the pictures that the network sees on a CPU, instead of 1024. With 256, it loses limbs."""


def loaded_model(folder: Path, device: torch.device) -> Any:
    """The Sam2VideoModel of a folder, which stays in memory. Raises WeightsError."""
    return _loaded_model(folder, last_change(folder), device)


@lru_cache(1)
def _loaded_model(folder: Path, changed: int, device: torch.device) -> Any:
    try:
        from transformers import Sam2VideoConfig, Sam2VideoModel
    except ImportError:
        import transformers

        remedy = "Upgrade it: pip install 'vidinpaint[sam]'."
        raise WeightsError("a version of transformers with SAM 2", transformers.__version__, remedy) from None
    from transformers.utils import logging

    with quiet(logging), one_error(folder, "transformers"):
        config: Any = Sam2VideoConfig.from_pretrained(str(folder), local_files_only=True)
        if device.type == "cpu" and config.image_size > CPU_SIDE:
            _see_smaller_pictures(config, CPU_SIDE)
        return network_from_folder(folder, Sam2VideoModel, config=config).to(device)


def _see_smaller_pictures(config: Any, side: int) -> None:
    """Change, in place, a Sam2VideoConfig for pictures with a side of so many pixels; the same weights fit."""
    usual = config.image_size

    def divided(sides: Any) -> Any:
        return [*map(divided, sides)] if isinstance(sides, (list, tuple)) else sides * side // usual

    for part, name in (
        (config, "image_size"),
        (config, "memory_attention_rope_feat_sizes"),
        (config.prompt_encoder_config, "image_size"),
        (config.vision_config, "backbone_feature_sizes"),
        (config.vision_config.backbone_config, "image_size"),
    ):
        setattr(part, name, divided(getattr(part, name)))


class Sam2Memory:
    """Takes the frames of a shot in one direction; frames are counted from 0."""

    def __init__(self, model: Any) -> None:
        from transformers import Sam2ImageProcessor, Sam2VideoProcessor, Sam2VideoVideoProcessor

        self._model, self._side = model, model.config.image_size
        size = {"height": self._side, "width": self._side}
        self._processor = Sam2VideoProcessor(Sam2ImageProcessor(size=size), Sam2VideoVideoProcessor(size=size))
        self._session = self._processor.init_video_session(inference_device=model.device, dtype=model.dtype)

    def in_box(self, picture: np.ndarray, box: Box) -> np.ndarray:
        """What a box in a picture uint8 (H, W, 3) RGB holds; see `follow`."""
        corners: list[float] = [box.x, box.y, box.x + box.width, box.y + box.height]
        self._processor.add_inputs_to_inference_session(
            self._session, 0, OBJECT, input_boxes=[[corners]], original_size=picture.shape[:2]
        )
        return self.follow(0, picture, backwards=False)

    def learn(self, frame: int, picture: np.ndarray, mask: np.ndarray) -> None:
        """Take over where the object is in a frame: mask bool (H, W), not empty."""
        marked = reduced_mask(mask, (self._side, self._side)) > 0.5
        self._processor.add_inputs_to_inference_session(self._session, frame, OBJECT, input_masks=marked)
        self._run(frame, picture, backwards=False)

    def knows(self, frame: int) -> bool:
        """Whether the object was learned from this frame."""
        return OBJECT in self._session.output_dict_per_obj and frame in self._outputs["cond_frame_outputs"]

    def keep_keys(self, frames: Collection[int]) -> None:
        """Forget what was learned from other frames than these."""
        if OBJECT in self._session.output_dict_per_obj:
            _keep(self._outputs["cond_frame_outputs"], frames)
            _keep(self._session.mask_inputs_per_obj[OBJECT], frames)

    def follow(self, frame: int, picture: np.ndarray, backwards: bool) -> np.ndarray:
        """float32 (h, w), above 0 where the object is, in the next frame of this direction."""
        found = self._run(frame, picture, backwards)
        config = self._model.config
        reach = max(config.num_maskmem, config.max_object_pointers_in_encoder)
        recent = range(frame - reach, frame + reach + 1)  # others are not looked at again
        _keep(self._outputs["non_cond_frame_outputs"], recent)
        _keep(self._session.frames_tracked_per_obj[OBJECT], recent)
        return found

    @property
    def _outputs(self) -> dict[str, dict[int, Any]]:
        outputs: dict[str, dict[int, Any]] = self._session.output_dict_per_obj[OBJECT]
        return outputs

    def _run(self, frame: int, picture: np.ndarray, backwards: bool) -> np.ndarray:
        pixels = self._processor(images=picture, return_tensors="pt").pixel_values
        with deterministic():
            found = self._model(self._session, frame_idx=frame, frame=pixels, reverse=backwards).pred_masks[0, 0]
        self._session.processed_frames.clear()
        return np.asarray(found.float().cpu().numpy())


def _keep(values: dict[int, Any], frames: Collection[int]) -> None:
    """Remove all other frames."""
    for frame in values.keys() - {*frames}:
        del values[frame]
