"""Marks that float over the picture, followed from a box in one frame; `find.py` has the steps."""
