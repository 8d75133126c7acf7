"""Trunks and poles that sweep across the object, being nearer to the camera: they stay, and are no background."""
