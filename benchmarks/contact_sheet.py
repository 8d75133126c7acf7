"""One picture of a case: a row for each result, a column for each of a few frames, cut out around the masks."""

from collections.abc import Mapping
from pathlib import Path

import cv2
import numpy as np

COLUMNS = 5
MARGIN = 32  # pixels around the masks
HEIGHT = 200  # pixels of a row


def contact_sheet(path: Path, results: Mapping[str, np.ndarray], masks: np.ndarray) -> None:
    """Write a picture of results uint8 (T, H, W, 3) RGB by name, with masks bool (T, H, W), True = inpainted."""
    times = np.linspace(0, len(masks) - 1, COLUMNS).round().astype(int)
    x, y, width, height = cv2.boundingRect(np.logical_or.reduce(masks).view(np.uint8))
    rows, columns = slice(max(0, y - MARGIN), y + height + MARGIN), slice(max(0, x - MARGIN), x + width + MARGIN)
    strips = []
    for name, frames in results.items():
        cuts = [frames[t, rows, columns] for t in times]
        scale = HEIGHT / cuts[0].shape[0]
        strip = np.hstack([cv2.resize(cut, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA) for cut in cuts])
        for colour, corner in (((0, 0, 0), (7, 21)), ((255, 255, 255), (6, 20))):
            cv2.putText(strip, name, corner, cv2.FONT_HERSHEY_SIMPLEX, 0.6, colour, 1, cv2.LINE_AA)
        strips.append(strip)
    path.parent.mkdir(parents=True, exist_ok=True)
    cv2.imwrite(str(path), np.vstack(strips)[..., ::-1])
