"""The statistics of ImageNet's pictures, by which most published networks normalise their input."""

import numpy as np

MEAN, DEVIATION = np.array([[0.485, 0.456, 0.406], [0.229, 0.224, 0.225]], np.float32)  # of RGB in [0, 1]
