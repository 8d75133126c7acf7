"""`read_rgb` and `write_rgb`: plain pictures of 8 bits in files.

Python opens the files, since OpenCV cannot on Windows where a name has letters beyond ASCII.
"""

from pathlib import Path

import cv2
import numpy as np


def read_rgb(path: Path) -> np.ndarray | None:
    """uint8 (H, W, 3) RGB; None if the file cannot be read, or is no image."""
    try:
        return cv2.imdecode(np.fromfile(path, np.uint8), cv2.IMREAD_COLOR_RGB)
    except (OSError, cv2.error):
        return None


def write_rgb(path: Path, image: np.ndarray) -> None:
    """Write uint8 (H, W, 3) RGB in the format that the suffix names. Raises OSError."""
    path.write_bytes(cv2.imencode(path.suffix, cv2.cvtColor(image, cv2.COLOR_RGB2BGR))[1].tobytes())
