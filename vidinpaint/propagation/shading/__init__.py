"""Shading: shadows and patches of light that pass over a mask are taken out before inpainting, and put back after."""
