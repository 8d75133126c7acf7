"""Tiles: a mark that is repeated all over the frame, as on previews of stock footage."""
