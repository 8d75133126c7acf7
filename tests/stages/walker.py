"""A small clip in which a dark, patterned disc with a shadow crosses a picture that pans."""

from pathlib import Path

import av
import cv2
import numpy as np

from tests.scenes import pan, texture

T, H, W, RADIUS, SPEED = 16, 120, 160, 16, 4
GROUND = np.rint(pan(T, H, W, 1.0) * 100 + 150).astype(np.uint8)


def discs(radius: int = RADIUS) -> np.ndarray:
    y, x = np.mgrid[:H, :W]
    return np.stack([np.hypot(x - 50 - SPEED * t, y - 60) <= radius for t in range(T)])


SHADOW = np.roll(discs(12), 18, 1) & ~discs()


def walker() -> np.ndarray:
    """uint8 (T, H, W, 3)."""
    cover = np.stack([cv2.GaussianBlur(disc.astype(np.float32), (0, 0), 1.5) for disc in discs()])[..., None]
    pattern = np.stack([np.roll(texture(H, W, 3) * 110, SPEED * t, 1) for t in range(T)])
    return np.rint(np.where(SHADOW[..., None], GROUND // 2, GROUND) * (1 - cover) + pattern * cover).astype(np.uint8)


def write_walker(folder: Path) -> tuple[Path, Path]:
    """The clip without loss, and a folder of its masks."""
    with av.open(str(folder / "clip.mkv"), "w") as container:
        stream = container.add_stream("ffv1", rate=25, width=W, height=H, pix_fmt="bgr0")
        for frame in (*(av.VideoFrame.from_ndarray(one, "rgb24") for one in walker()), None):
            container.mux(stream.encode(frame))
    (folder / "masks").mkdir()
    for number, mask in enumerate(discs()):
        cv2.imwrite(str(folder / "masks" / f"{number}.png"), mask * np.uint8(255))
    return folder / "clip.mkv", folder / "masks"


def frames_of(path: Path) -> np.ndarray:
    with av.open(str(path)) as container:
        return np.stack([frame.to_ndarray(format="rgb24") for frame in container.decode(video=0)])
