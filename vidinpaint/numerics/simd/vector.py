"""`Vector`: Numba's type for a few float32, int32 or bool in a register; `vector[lane]` is one of them."""

import operator

from llvmlite import ir
from numba import TypingError, types
from numba.core.cgutils import int32_t
from numba.extending import intrinsic, lower_builtin, models, register_model, type_callable

LANES = 8  # pixels that are worked on at once; they fill one register of AVX, and two of SSE or NEON


class Vector(types.Type):
    """The type of `length` numbers of a `dtype`."""

    def __init__(self, dtype: types.Type, length: int) -> None:
        self.dtype, self.length = dtype, length
        super().__init__(f"{dtype}x{length}")


@register_model(Vector)
class _InRegisters(models.PrimitiveModel):
    def __init__(self, manager, vector):
        super().__init__(manager, vector, ir.VectorType(manager.lookup(vector.dtype).get_value_type(), vector.length))


@intrinsic(prefer_literal=True)
def filled(_, number, length):
    """A vector with the same number in `length` lanes, a constant."""

    def generate(context, builder, signature, values):
        return converted(context, builder, values[0], number, signature.return_type)

    return Vector(lane_type(number), constant(length))(number, length), generate


@intrinsic
def lane_numbers(_):
    """int32: 0 to LANES - 1."""
    return Vector(types.int32, LANES)(), lambda *_: numbers(range(LANES))


@intrinsic(prefer_literal=True)
def part(_, vector, start, stop):
    """The lanes from `start` up to `stop`, both constants."""
    lanes = range(vector.length)[constant(start) : constant(stop)]

    def generate(context, builder, signature, values):
        return chosen(builder, values[0], lanes)

    return Vector(vector.dtype, len(lanes))(vector, start, stop), generate


type_callable(operator.getitem)(lambda _: lambda vector, lane: vector.dtype if isinstance(vector, Vector) else None)


@lower_builtin(operator.getitem, Vector, types.Integer)
def _lane(context, builder, signature, values):
    return builder.extract_element(*values)


def lane_type(*kinds):
    """The widest of bool, int32 and float32 that numbers or vectors of these types need."""
    scalars = [kind.dtype if isinstance(kind, Vector) else kind for kind in kinds]
    if any(isinstance(each, types.Float) for each in scalars):
        return types.float32
    return types.int32 if any(isinstance(each, types.Integer) for each in scalars) else types.boolean


def converted(context, builder, value, kind, vector):
    """A number, or a vector of the same or a narrower type, as a `vector`."""
    if not isinstance(kind, Vector):
        number = context.cast(builder, value, kind, vector.dtype)
        first = builder.insert_element(context.get_constant_null(vector), number, int32_t(0))
        return chosen(builder, first, [0] * vector.length)
    if kind.dtype == types.boolean != vector.dtype:
        value = builder.zext(value, ir.VectorType(int32_t, vector.length))
    return (
        builder.sitofp(value, context.get_value_type(vector)) if kind.dtype != types.float32 == vector.dtype else value
    )


def constant(kind) -> int:
    """The value of a whole number that is written in the code."""
    if not isinstance(kind, types.IntegerLiteral):
        raise TypingError(f"expected a constant whole number, found {kind}")
    return int(kind.literal_value)


def chosen(builder, value, lanes):
    """Some lanes of a vector, in any order."""
    return builder.shuffle_vector(value, value, numbers(lanes))


def numbers(values):
    """A constant vector of int32."""
    return ir.Constant(ir.VectorType(int32_t, len(values)), [*values])
