"""Words on a lattice, and pictures behind them."""

import cv2
import numpy as np

from vidinpaint.marks.tiles.lattice import Lattice

H, W = 300, 480
LATTICE = Lattice(np.array([[30.0, 61.5], [90.5, -20.25]]), H, W)


def words(places: np.ndarray, text: str = "Proof", size: tuple[int, int] = (W, H)) -> np.ndarray:
    """float32 (height, width), 0 to 1: a word at each place x, y."""
    page = np.zeros((30, 90), np.uint8)
    cv2.putText(page, text, (2, 22), (255, 255, 255), cv2.FontFace("sans"), 20, 700)
    moves = (np.column_stack([np.eye(2), place]) for place in places)
    return np.max([cv2.warpAffine(page, move, size) for move in moves], axis=0) / np.float32(255)


def places(basis: np.ndarray = LATTICE.basis) -> np.ndarray:
    return np.mgrid[-7:8, -7:8].reshape(2, -1).T @ basis


def clutter(contrast: float = 0.06) -> np.ndarray:
    """float32 (H, W): broad light and shade, and fine detail with this standard deviation."""
    noise = np.random.default_rng(0).normal(size=(H, W)).astype(np.float32)
    smooth, fine = (cv2.GaussianBlur(noise, (0, 0), sigma) for sigma in (20, 1.5))
    return (0.45 + 0.15 * smooth / smooth.std() + contrast * fine / fine.std()).clip(0, 1)


def marked(ground: np.ndarray, alpha: np.ndarray, grey: np.ndarray | float = 1) -> np.ndarray:
    return ((1 - alpha) * ground + alpha * grey).astype(np.float32)


def rgb(luma: np.ndarray) -> np.ndarray:
    return np.dstack([luma] * 3)


LETTERS = words(places())
