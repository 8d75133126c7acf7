"""Dark and bright bands that roll through the picture under a lamp that flickers."""
