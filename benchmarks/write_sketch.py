"""Writes weights of `train_sketch.py` in ONNX format: the sharp result only, and convolutions in 16 bits.

pip install onnx
python benchmarks/write_sketch.py FOLDER/weights_12.safetensors build/sketch.onnx
"""

import sys
from pathlib import Path

import numpy as np
from safetensors.torch import load_file
from sketch_network import SketchNetwork
from training_loop import write

from vidinpaint.inpainters.correction import CHANNELS


def write_sketch(weights: Path, result: Path) -> None:
    import onnx

    network = SketchNetwork()
    network.load_state_dict(load_file(weights))
    last = network.levels.up[-2]
    last.weight.data, last.bias.data = last.weight.data.chunk(2)[1], last.bias.data.chunk(2)[1]
    write(network, CHANNELS, result)
    model = onnx.load(result)
    for tensor in model.graph.initializer:
        if len(tensor.dims) == 4:
            name, values = tensor.name, onnx.numpy_helper.to_array(tensor).astype(np.float16)
            tensor.CopyFrom(onnx.numpy_helper.from_array(values, f"{name}.half"))
            model.graph.node.insert(0, onnx.helper.make_node("Cast", [tensor.name], [name], to=onnx.TensorProto.FLOAT))
    onnx.save(model, result)


if __name__ == "__main__":
    write_sketch(*map(Path, sys.argv[1:]))
