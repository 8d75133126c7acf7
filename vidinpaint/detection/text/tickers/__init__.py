"""News tickers: one line that is longer than the frame and runs through it, mostly on a band."""
