"""Captions, logos and panels that lie over a moving picture and stay, while an object under them is removed."""
