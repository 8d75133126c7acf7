"""Lighting: light that changes unevenly over the picture is evened out before inpainting, and put back after."""
