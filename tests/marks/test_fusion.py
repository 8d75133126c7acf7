import numpy as np

from vidinpaint.marks.fusion import SHOWN, fuse

PLAIN = np.full((60, 80, 3), 0.3, np.float32)
TEXTURED = PLAIN + np.random.default_rng(1).normal(0, 0.05, PLAIN.shape).astype(np.float32)
MARK = np.zeros(PLAIN.shape[:2], bool)
MARK[20:36, 15:65] = True


def fused_with(inpainted: np.ndarray, unblended: np.ndarray, deviation: float) -> np.ndarray:
    return fuse(inpainted, unblended, np.full(MARK.shape, deviation, np.float32), MARK)[0]


def test_the_better_of_two_estimates_counts_more() -> None:
    random = np.random.default_rng(0)
    truth = 0.3 + 0.1 * random.random((60, 80, 3), np.float32)
    noise = 10 / 255
    unblended = truth + np.float32(noise) * random.standard_normal(truth.shape, np.float32)
    wrong = truth.copy()
    wrong[5:, :40] += np.float32(0.3)
    where = np.ones(truth.shape[:2], bool)
    where[:5] = False
    deviation = np.full(truth.shape[:2], noise / SHOWN**0.5, np.float32)
    deviation[:, 70:] = np.inf
    fused, weight = fuse(wrong, unblended, deviation, where)
    assert weight[10:, :30].min() > 0.95
    assert weight[10:, 50:70].mean() < 0.4
    for nothing in (fused[:5] - wrong[:5], weight[:5], weight[:, 70:]):
        assert not nothing.any()


def test_opaque_letters_do_not_stand_out_where_the_rest_of_a_mark_is_corrected() -> None:
    deviation = np.full(MARK.shape, 0.01, np.float32)
    deviation[25:31, 25:55] = np.inf
    fused, _ = fuse(PLAIN + np.float32(0.2) * MARK[..., None], PLAIN, deviation, MARK)
    assert np.abs(fused - PLAIN).max() < 0.02


def test_what_the_exposure_has_made_brighter_than_white_stays_so() -> None:
    assert np.allclose(fused_with(PLAIN + 1, PLAIN + 1, 0.01), PLAIN + 1)


def test_a_stain_of_propagated_pixels_goes_also_from_a_plain_surface() -> None:
    noise = 0.06 * np.random.default_rng(0).standard_normal(PLAIN.shape, np.float32)
    stained = PLAIN + np.float32(0.15) * MARK[..., None]
    assert abs((fused_with(stained, PLAIN + noise, 0.06) - PLAIN)[MARK].mean()) < 0.04


def test_texture_is_not_given_up_for_a_smooth_fill() -> None:
    smooth = np.where(MARK[..., None], PLAIN, TEXTURED)
    assert fused_with(smooth, TEXTURED, 0.02)[MARK].std() > 0.8 * TEXTURED[MARK].std()


def test_a_fine_line_under_the_mark_is_kept() -> None:
    truth = TEXTURED.copy()
    truth[30, 38:42] += 0.4
    assert np.abs(fused_with(TEXTURED, truth, 0.01) - truth).max() < 0.05


def test_a_thing_that_the_mark_hides_whole_is_kept_on_a_plain_surface() -> None:
    truth = PLAIN.copy()
    truth[22:28, 30:50] = (0.9, 0.5, 0.1)
    assert np.abs(fused_with(PLAIN, truth, 0.01) - truth)[23:27, 32:48].max() < 0.1
