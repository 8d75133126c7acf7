"""Tickers: the band goes as a whole, a black bar stays, and no part of a line without a band is missed."""

import numpy as np
import pytest

from tests.detection.text.subtitles import HEIGHT, WIDTH, background, blend, footage, left, text_layer
from vidinpaint.core.window import Box
from vidinpaint.detection.detection import draw
from vidinpaint.detection.text.looks import Look
from vidinpaint.detection.text.moving import Chain
from vidinpaint.detection.text.samples import Track
from vidinpaint.detection.text.tickers.bands import band_of
from vidinpaint.detection.text.tickers.find import with_tickers
from vidinpaint.detection.text.tickers.ticker import Ticker, tickers_among
from vidinpaint.detection.text.timing import visible
from vidinpaint.masks.sources.text import Text

FRAMES, SPEED = 48, 4
NEWS = "Heavy rain is expected in the north, museums open their doors, and markets close higher"


def with_news(frames: np.ndarray, x: int = 0, y: int = 160) -> np.ndarray:
    layers = (text_layer(NEWS, x - SPEED * t, y, 0) for t in range(len(frames)))
    return np.concatenate([blend(frame[None], layer, lambda _: 1) for frame, layer in zip(frames, layers)])


def part(x: int, width: int, first: int = 0, y: int = 142, speed: int = SPEED) -> Chain:
    """x: where it would be in frame 0."""
    return Chain([(t, Box(x - speed * t, y, width, 24)) for t in range(first, first + 21, 10)], 0.9)


def test_a_band_goes_with_its_label_from_when_it_comes_until_it_goes() -> None:
    frames = background(FRAMES, 2)
    frames[4:44, 138:170] = 20, 60, 200
    frames[4:44] = with_news(frames[4:44])
    frames[4:44, 138:170, :90] = 220, 30, 30
    band = band_of(footage(frames), Ticker([part(220, 120, 10)]))
    assert band is not None
    assert band.frames() == (4, 44)
    assert band.drawn(Box(0, 138, WIDTH, 32)).all()
    assert band.box.height <= 40


def test_lines_that_run_on_one_band_with_a_pause_between_them_share_it() -> None:
    frames = background(FRAMES, 2)
    frames[:, 138:170] = 20, 60, 200
    bands, others = with_tickers(footage(with_news(frames)), [part(100, 120), part(250, 120, 25)])
    assert [band.frames() for band in bands] == [(0, FRAMES)]
    assert not others


def test_a_ticker_without_a_band_has_none() -> None:
    assert band_of(footage(with_news(background(FRAMES, 2))), Ticker([part(100, 200)])) is None


@pytest.mark.parametrize(("level", "stays"), [(0, True), (60, False)])
def test_at_the_edge_of_the_frame_a_black_bar_stays_and_another_one_goes(level: int, stays: bool) -> None:
    frames = background(FRAMES, 2)
    frames[:, 138:] = level
    band = band_of(footage(with_news(frames)), Ticker([part(100, 200)]))
    assert band is not None
    assert band.drawn(Box(0, 144, WIDTH, 20)).all()
    assert (band.box.y > 138, band.box.y + band.box.height < HEIGHT) == (stays, stays)


def test_parts_are_of_one_ticker_if_they_run_in_one_row_and_as_fast() -> None:
    first, second, higher, slower = part(100, 80), part(220, 80, 10), part(100, 80, y=110), part(200, 80, speed=2)
    found = [ticker.chains for ticker in tickers_among([second, first, higher, slower])]
    assert found == [[first, second], [higher], [slower]]


def test_short_parts_that_were_not_followed_are_added_but_long_pauses_are_not() -> None:
    ticker = Ticker([part(90, 100), part(220, 100), part(700, 100, 120)])
    spans = [(box.x + SPEED * t, box.width) for one in ticker.missed(WIDTH) for t, box in one.places]
    covered = [any(start <= x < start + width for start, width in spans) for x in (0, 85, 192, 218, 500, 870)]
    assert covered == [True, True, True, True, False, True]


def test_a_plain_piece_of_a_band_is_not_visible() -> None:
    box = Box(0, 0, 60, 20)
    look = Look(Track(box, 0, 2, 0.9, -1, 3, (0,)), box, np.arange(3), np.full((3, 20, 60), 0, np.uint8))
    assert not visible(look).any()


def test_the_search_for_text_covers_a_band_into_which_the_text_only_comes_later() -> None:
    frames, band = background(FRAMES, 1), np.zeros((FRAMES, HEIGHT, WIDTH), bool)
    band[:, 138:170] = True
    frames[band] = 130, 20, 20
    found = Text().detect(footage(with_news(frames, WIDTH + 10)))
    assert left(band, found) == 0
    assert draw(found, 0, *band.shape).sum() < 1.3 * band.sum()
