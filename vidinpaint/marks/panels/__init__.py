"""Panels: the flat bars and cards that score boards, captions and lower thirds are written on."""
