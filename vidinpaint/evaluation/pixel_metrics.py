"""`pixel_means`: what needs no weights and no other frame: PSNR, SSIM, MS-SSIM and HaarPSI."""

import math

import cv2
import numpy as np

from vidinpaint.evaluation import haarpsi, ms_ssim
from vidinpaint.evaluation.interface import too_small
from vidinpaint.evaluation.mean import Mean
from vidinpaint.evaluation.ssim import structural_similarity


def pixel_means(output: np.ndarray, truth: np.ndarray, mask: np.ndarray, notes: list[str]) -> dict[str, Mean]:
    """Of two frames uint8 RGB (H, W, 3), by the fields of `Evaluation`; for PSNR, of squared errors, see `decibels`.

    mask   bool (H, W), True = was inpainted
    notes  gets a line for each figure for which the frames are too small
    """
    squares = np.square(cv2.absdiff(output, truth), dtype=np.uint16)
    greys = [cv2.cvtColor(frame, cv2.COLOR_RGB2GRAY) for frame in (output, truth)]
    means = {"psnr": Mean(squares), "psnr_masked": Mean(squares[mask]), "ssim": Mean(structural_similarity(*greys))}
    if not too_small(truth, ms_ssim.SMALLEST, "MS-SSIM", notes):
        means["ms_ssim"] = Mean(ms_ssim.multi_scale_similarity(*greys))
    if not too_small(truth, haarpsi.SMALLEST, "HaarPSI", notes):
        similarities = haarpsi.local_similarities(output, truth)
        means["haarpsi"] = Mean(similarities.index())
        if mask.any():
            means["haarpsi_masked"] = Mean(similarities.index(mask))
    return means


def decibels(mean_square: float | None) -> float | None:
    """PSNR for samples of 0..255; inf for no error at all."""
    if mean_square is None:
        return None
    return 10 * math.log10(255**2 / mean_square) if mean_square else math.inf
