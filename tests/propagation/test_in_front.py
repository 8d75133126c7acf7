"""A trunk that sweeps across the object is found, and stays; gaps that show the background hold none."""

import cv2
import numpy as np

import vidinpaint
from tests.scenes import pan, psnr, texture
from vidinpaint.numerics.morphology import dilate
from vidinpaint.propagation.in_front.find import things_in_front

T, H, W, SPEED = 24, 120, 200, 2.0
Y, X = np.mgrid[:H, :W]
OBJECT = np.stack([np.hypot((X - 90 - t) / 1.6, Y - 60) <= 24 for t in range(T)])
GROUND = 0.35 + 0.6 * pan(T, H, W, SPEED)
FLOW = np.broadcast_to(np.float32([-SPEED, 0]), (T - 1, H, W, 2))


def _with_object() -> np.ndarray:
    shares = np.stack([cv2.GaussianBlur(one.astype(np.float32), (0, 0), 1) for one in OBJECT])[..., None]
    looks = np.stack([np.roll(texture(H, W, 3) * np.float32([1, 0.2, 0.2]), t, 1) for t in range(T)])
    return np.asarray(GROUND + shares * (looks - GROUND))


def _trunk(speed: int) -> tuple[np.ndarray, np.ndarray]:
    """Where it is, bool (T, H, W), and its dark bark."""
    stands = np.stack([np.abs(X - 180 + speed * t) < 7 for t in range(T)])
    return stands, np.stack([np.roll(0.3 * texture(H, W, 7), -speed * t, 1) for t in range(T)])


def test_all_of_a_trunk_is_found_from_its_gap() -> None:
    stands, bark = _trunk(7)
    found = things_in_front(np.where(stands[..., None], bark, _with_object()), OBJECT & ~stands, FLOW)
    assert found[stands].mean() > 0.85
    assert np.count_nonzero(found & ~dilate(stands, 3)) < 0.05 * np.count_nonzero(stands)


def test_a_gap_that_shows_the_background_or_the_object_holds_nothing() -> None:
    stands, frames = _trunk(7)[0], _with_object()
    assert not things_in_front(frames, OBJECT & ~stands, FLOW).any()
    assert not things_in_front(np.where(stands[..., None], GROUND, frames), OBJECT & ~stands, FLOW).any()


def test_the_trunk_stays_and_the_ground_comes_without_it() -> None:
    stands, bark = _trunk(7)
    given, truth = (np.where(stands[..., None], bark, each) for each in (_with_object(), GROUND))
    codes = np.rint(255 * given).astype(np.uint8)
    result = vidinpaint.inpaint(codes, OBJECT & ~stands, shadows=True)
    assert (result == codes).all(-1)[stands].mean() > 0.99
    assert psnr(result / 255, truth, OBJECT) > 28
