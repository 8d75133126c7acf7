"""`with_tickers`: lines that move, of which those that are parts of a ticker are taken as a whole."""

from vidinpaint.detection.detection import Detection
from vidinpaint.detection.footage import Footage
from vidinpaint.detection.text.moving import Chain
from vidinpaint.detection.text.planes import core
from vidinpaint.detection.text.tickers.bands import band_of
from vidinpaint.detection.text.tickers.ticker import Ticker, tickers_among

PARTS = 3  # from which a line without a band is a ticker


def with_tickers(footage: Footage, chains: list[Chain]) -> tuple[list[Detection], list[Chain]]:
    """The bands with their tickers; and the lines that are on none, with the parts of tickers that were missed."""
    bands: list[Detection] = []
    on_bands: set[Chain] = set()
    missed: list[Chain] = []
    for ticker in tickers_among(chains):
        if any(_runs_on(ticker, band) for band in bands):  # after a pause; else the clip would be read for each
            on_bands.update(ticker.chains)
        elif band := band_of(footage, ticker):
            bands.append(band)
            on_bands.update(ticker.chains)
        elif len(ticker.chains) >= PARTS:
            missed += ticker.missed(footage.width)
    return bands, [*(chain for chain in chains if chain not in on_bands), *missed]


def _runs_on(ticker: Ticker, band: Detection) -> bool:
    (start, stop), letters = ticker.frames(), core(ticker.row())
    return band.start <= start and stop <= band.stop and letters.intersection(band.box) == letters
