"""Writes the bundled network pp_ocr_v4_det.onnx: the published one, with the same results in fewer steps.

    pip install onnx
    python tools/fold_text_detector.py ch_PP-OCRv4_det_infer.onnx

The published file spells out each activation in four steps, and scales and shifts before and after it. OpenCV goes over
all features once for each step, which takes longer than the convolutions do.
"""

import sys
from collections.abc import Iterator

import numpy as np
import onnx
from onnx import NodeProto, helper, numpy_helper

from vidinpaint.detection.text.network import DETECTOR
from vidinpaint.weights.catalogue import BUNDLED_FOLDER

OPERATORS = 14  # the first set with HardSwish


class Network:
    """The steps of a graph in their order, and its constants by name."""

    def __init__(self, graph: onnx.GraphProto) -> None:
        constants = [node for node in graph.node if node.op_type == "Constant"]
        self.values = {node.output[0]: numpy_helper.to_array(node.attribute[0].t) for node in constants}
        self.nodes = [node for node in graph.node if node.op_type != "Constant"]

    def runs(self, *kinds: str) -> Iterator[list[NodeProto]]:
        """Steps of these kinds that follow one another; the caller may remove them."""
        for run in [self.nodes[first : first + len(kinds)] for first in range(len(self.nodes))]:
            if tuple(node.op_type for node in run) == kinds:
                yield run

    def constant(self, node: NodeProto) -> np.ndarray | None:
        """What a step of two operands adds, or multiplies by; None if both are features."""
        return next((self.values[name] for name in node.input if name in self.values), None)

    def features(self, node: NodeProto) -> str:
        return next(name for name in node.input if name not in self.values)

    def readers(self, node: NodeProto) -> list[NodeProto]:
        return [other for other in self.nodes if node.output[0] in other.input]

    def remove(self, *run: NodeProto) -> None:
        """Who read the result of the last step reads what the first one got."""
        for reader in self.readers(run[-1]):
            reader.input[list(reader.input).index(run[-1].output[0])] = self.features(run[0])
        self.nodes = [node for node in self.nodes if node not in run]

    def change(self, node: NodeProto, place: int, value: np.ndarray) -> None:
        """Give a step a constant of its own."""
        node.input[place] = f"{node.output[0]}.{place}"
        self.values[node.input[place]] = value.astype(np.float32)


def join_activations(network: Network) -> None:
    """x * clip(x + 3, 0, 6) / 6."""
    for first, *others in network.runs("Add", "Clip", "Mul", "Div"):
        first.CopyFrom(helper.make_node("HardSwish", [network.features(first)], others[-1].output))
        network.nodes = [node for node in network.nodes if node not in others]


def fold_backward(network: Network) -> None:
    """The scale and the shift after a convolution become part of it."""
    for convolution, *affine in network.runs("Conv", "Mul", "Add"):
        scale, shift = map(network.constant, affine)
        weights, bias = (network.values[name] for name in convolution.input[1:])
        network.change(convolution, 1, scale * weights)
        network.change(convolution, 2, scale * bias + shift)
        network.remove(*affine)


def fold_forward(network: Network) -> None:
    """The scale after an activation becomes part of the next convolutions; the shift, too, unless they pad with 0."""
    for _, scaling, shifting in network.runs("HardSwish", "Mul", "Add"):
        scale, shift, readers = network.constant(scaling), network.constant(shifting), network.readers(shifting)
        if any(reader.op_type != "Conv" for reader in readers):
            continue
        has_padding = any(network.values[reader.input[1]].shape[-1] > 1 for reader in readers)
        for reader in readers:
            weights, bias = (network.values[name] for name in reader.input[1:])
            network.change(reader, 1, scale * weights)
            network.change(reader, 2, bias if has_padding else bias + shift * weights.sum((1, 2, 3)))
        network.change(shifting, 1, shift / scale)
        network.remove(*([scaling] if has_padding else [scaling, shifting]))


def join_gates(network: Network) -> None:
    """x + x * gate becomes x * (1 + gate): the gate has one value for each channel."""
    network.values["one"] = np.ones(1, np.float32)
    for gate, product, total in network.runs("HardSigmoid", "Mul", "Add"):
        gated = next(name for name in product.input if name != gate.output[0])
        product.CopyFrom(helper.make_node("Add", [gate.output[0], "one"], product.output))
        total.CopyFrom(helper.make_node("Mul", [gated, product.output[0]], total.output))


def main() -> None:
    graph = onnx.load(sys.argv[1]).graph
    network = Network(graph)
    for simplify in join_activations, fold_backward, fold_forward, join_gates:
        simplify(network)
    used = {name for node in network.nodes for name in node.input}
    constants = [numpy_helper.from_array(value, name) for name, value in network.values.items() if name in used]
    folded = helper.make_graph(network.nodes, DETECTOR.name, graph.input, graph.output, constants)
    model = helper.make_model(folded, opset_imports=[helper.make_opsetid("", OPERATORS)], ir_version=7)
    onnx.checker.check_model(model)
    onnx.save(model, BUNDLED_FOLDER / f"{DETECTOR.name}.onnx")


if __name__ == "__main__":
    main()
