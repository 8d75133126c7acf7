"""Animated captions: masks for the single frames in which a line pops up, slides, gains a word or is highlighted."""
