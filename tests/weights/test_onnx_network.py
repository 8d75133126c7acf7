"""A network in ONNX format gives the same values, whoever calls it."""

from concurrent.futures import ThreadPoolExecutor

import cv2
import numpy as np

from vidinpaint.inpainters.correction import CHANNELS
from vidinpaint.numerics.threads import one_opencv_thread
from vidinpaint.weights.catalogue import BUNDLED_FOLDER
from vidinpaint.weights.onnx_network import OnnxNetwork


def test_neither_several_callers_nor_the_threads_of_opencv_change_a_value() -> None:
    network = OnnxNetwork(BUNDLED_FOLDER / "curation.onnx", "curation", (8, 8), (1, 3, 8, 8), CHANNELS)
    random, threads = np.random.default_rng(0), cv2.getNumThreads()
    pictures = [random.random((24 + 8 * number, 72, CHANNELS), np.float32) for number in range(8)]
    with one_opencv_thread():
        expected = list(map(network, pictures))
    try:
        cv2.setNumThreads(5)
        with ThreadPoolExecutor(3) as pool:
            found = [*map(network, pictures), *pool.map(network, pictures)]
    finally:
        cv2.setNumThreads(threads)
    assert all(map(np.array_equal, found, 2 * expected))
