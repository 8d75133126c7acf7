"""Vectors from and to C-contiguous arrays of float32, int32 or bool.

An index is a tuple with a whole number for each axis. As everywhere in kernels, it is not checked; negative numbers do
not count from the end.
"""

from llvmlite import ir
from numba import TypingError, types
from numba.core.cgutils import (
    alloca_once,
    get_item_pointer,
    get_or_insert_function,
    int32_t,
    intp_t,
    is_null,
    unpack_tuple,
    voidptr_t,
)
from numba.extending import intrinsic

from vidinpaint.numerics.simd.vector import LANES, Vector, chosen, constant, lane_type, numbers


@intrinsic(prefer_literal=True)
def load(_, array, index, length):
    """`length` numbers, a constant, that follow each other in memory from array[index] on."""
    vector = _vector_of(array, index, constant(length))

    def generate(context, builder, signature, values):
        return _as_values(builder, _run(builder, _address(context, builder, signature, values), vector.length), vector)

    return vector(array, index, length), generate


@intrinsic(prefer_literal=True)
def gather(_, array, index, items, size):
    """A tuple of `size` vectors, a constant: the numbers of one item in each lane, such as dx and dy of a pixel.

    items  int32, LANES of them, taken as unsigned: how many items of this size after array[index] they lie
    """
    vector, length = _vector_of(array, index, LANES), constant(size)

    def generate(context, builder, signature, values):
        first = _address(context, builder, signature, values)
        columns = [_as_values(builder, each, vector) for each in _gathered(builder, first, values[2], length)]
        return context.make_tuple(builder, signature.return_type, columns)

    return types.UniTuple(vector, length)(array, index, Vector(types.int32, LANES), size), generate


@intrinsic
def store(_, array, index, vector):
    """Write a vector of numbers where `load` would read it."""

    def generate(context, builder, signature, values):
        first = _address(context, builder, signature, values)
        builder.store(values[2], builder.bitcast(first, values[2].type.as_pointer()), align=1)
        return context.get_dummy_value()

    if not array.mutable or array.dtype == types.boolean:
        raise TypingError(f"expected a writable array of numbers, found {array}")
    return types.none(array, index, _vector_of(array, index, vector.length)), generate


@intrinsic
def prefetch(_, array, index):
    """Have the processor fetch the memory around an element meanwhile; any dtype, and the index may lie outside."""
    kind = ir.FunctionType(ir.VoidType(), [voidptr_t, int32_t, int32_t, int32_t])
    to_read, into_all_caches, as_data = int32_t(0), int32_t(3), int32_t(1)

    def generate(context, builder, signature, values):
        address = builder.bitcast(_address(context, builder, signature, values), voidptr_t)
        function = get_or_insert_function(builder.module, kind, "llvm.prefetch.p0")
        builder.call(function, [address, to_read, into_all_caches, as_data])
        return context.get_dummy_value()

    return types.none(array, index), generate


def _vector_of(array, index, length: int) -> Vector:
    if (array.dtype, array.layout, array.ndim) != (lane_type(array.dtype), "C", len(index)):
        raise TypingError(f"expected an element of a C-contiguous array of float32, int32 or bool, found {array}")
    return Vector(array.dtype, length)


def _address(context, builder, signature, values):
    array, index = signature.args[:2]
    indices = [context.cast(builder, *one, types.intp) for one in zip(unpack_tuple(builder, values[1]), index)]
    return get_item_pointer(context, builder, array, context.make_array(array)(context, builder, values[0]), indices)


def _run(builder, first, length):
    return builder.load(builder.bitcast(first, ir.VectorType(first.type.pointee, length).as_pointer()), align=1)


def _as_values(builder, stored, vector):
    """In memory, a bool is a byte."""
    return builder.icmp_unsigned("!=", stored, stored.type(None)) if vector.dtype == types.boolean else stored


def _gathered(builder, first, items, size):
    """Where flow is smooth, the items mostly follow each other, and are read in one piece."""

    def run(lane, length):
        item = builder.zext(builder.extract_element(items, int32_t(lane)), intp_t)
        return _run(builder, builder.gep(first, [builder.mul(item, intp_t(size))]), length)

    in_a_row = builder.add(chosen(builder, items, [0] * LANES), numbers(range(LANES)))
    apart = builder.bitcast(builder.icmp_signed("!=", items, in_a_row), ir.IntType(LANES))
    found = alloca_once(builder, ir.VectorType(first.type.pointee, LANES * size))

    with builder.if_else(is_null(builder, apart)) as (together, singly):
        with together:
            builder.store(run(0, LANES * size), found)
        with singly:
            builder.store(_joined(builder, [run(lane, size) for lane in range(LANES)]), found)
    return [chosen(builder, builder.load(found), range(k, LANES * size, size)) for k in range(size)]


def _joined(builder, runs):
    while len(runs) > 1:
        runs = [builder.shuffle_vector(a, b, numbers(range(2 * a.type.count))) for a, b in zip(runs[::2], runs[1::2])]
    return runs[0]
