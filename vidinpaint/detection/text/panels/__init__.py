"""Panels behind lines of text, as those of names ("lower thirds"): they go with their lines, whatever their colour."""
