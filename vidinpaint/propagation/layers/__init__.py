"""People and cars that pass behind a mask, each as a layer with a motion of its own."""
