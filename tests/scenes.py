"""Small scenes with known motion and truth, for the tests."""

import cv2
import numpy as np

from vidinpaint.core.clip import ReadPixels


def texture(height: int, width: int, seed: int = 0) -> np.ndarray:
    """float32 (height, width, 3) in [0, 1]: noise at several scales, like foliage."""
    random = np.random.default_rng(seed)
    picture = np.zeros((height, width, 3), np.float32)
    for scale, weight in ((2, 0.2), (5, 0.3), (13, 0.5), (40, 0.6)):
        coarse = random.standard_normal((height // scale + 3, width // scale + 3, 3)).astype(np.float32)
        picture += weight * cv2.resize(coarse, (width, height), interpolation=cv2.INTER_CUBIC)
    low, high = np.quantile(picture, (0.01, 0.99))
    return np.clip((picture - low) / (high - low), 0, 1).astype(np.float32)


def pan(frames: int, height: int, width: int, dx: float, dy: float = 0.0, seed: int = 0) -> np.ndarray:
    """float32 (T, H, W, 3): a camera that moves over a still picture by (dx, dy) pixels a frame."""
    reach_x, reach_y = int(abs(dx) * frames) + 4, int(abs(dy) * frames) + 4
    world = texture(height + 2 * reach_y, width + 2 * reach_x, seed)
    views = []
    for t in range(frames):
        shift = np.array([[1, 0, reach_x + dx * t], [0, 1, reach_y + dy * t]], np.float32)
        views.append(cv2.warpAffine(world, shift, (width, height), flags=cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP))
    return np.clip(np.stack(views), 0, 1).astype(np.float32)


def drive(frames: int, height: int, width: int, horizon: int, nearness: float) -> np.ndarray:
    """float32 (T, H, W, 3): a road, and a sky that rests above the row `horizon`.

    nearness  share of its distance by which the road comes nearer in a frame, for each row below the horizon
    """
    road, (down, right) = texture(512, 512), np.mgrid[-horizon : height - horizon, -width // 2 : width // 2]
    distance = 1 / np.maximum(down, 8)
    places = (np.dstack([70 * right * distance, 9000 * (distance + nearness * t)]) for t in range(frames))
    views = [cv2.remap(road, at.astype("f4"), None, cv2.INTER_LINEAR, borderMode=cv2.BORDER_REFLECT) for at in places]  # type: ignore[call-overload]
    return np.where((down < 15)[..., None], texture(height, width, 1), views)


def reading(frames: np.ndarray) -> ReadPixels:
    """Of frames float32 (T, H, W, 3)."""
    return lambda t, box: np.asarray(frames[t, *box.slices])


def box_masks(frames: int, height: int, width: int, box: tuple[int, int, int, int]) -> np.ndarray:
    """bool (T, H, W): the same rectangle x, y, w, h in all frames."""
    x, y, w, h = box
    masks = np.zeros((frames, height, width), bool)
    masks[:, y : y + h, x : x + w] = True
    return masks


def psnr(result: np.ndarray, truth: np.ndarray, where: np.ndarray) -> float:
    """dB over the pixels where."""
    return float(-10 * np.log10(np.mean((result[where] - truth[where]) ** 2)))


def spray(frames: int, height: int, width: int) -> np.ndarray:
    """float32 (T, H, W, 3): fine detail that fades into other detail within some frames, as in a fountain."""
    noise = np.random.default_rng(0).standard_normal((frames + 2, height, width), np.float32)
    detail = np.stack([cv2.GaussianBlur(noise[t : t + 3].sum(0), (0, 0), 1) for t in range(frames)])
    return np.repeat(np.clip(0.5 + 0.12 * detail / detail.std(), 0, 1)[..., None], 3, 3)


def woven(even: np.ndarray, odd: np.ndarray) -> np.ndarray:
    """Interlaced frames (T, H, ...): the even rows of some pictures, and the odd rows of others."""
    frames = even.copy()
    frames[:, 1::2] = odd[:, 1::2]
    return frames
