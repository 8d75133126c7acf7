"""Shadows beside the mask of an object: where they are, and by how much they darken the ground."""
