"""Titles that hardly ever rest: they drift, zoom, float, or take long to ease into their place."""
