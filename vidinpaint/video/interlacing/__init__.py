"""Frames whose even and odd rows, their two fields, were taken at different times, as in television and camcorders."""
