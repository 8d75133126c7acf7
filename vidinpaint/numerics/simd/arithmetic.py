"""Arithmetic on all lanes of vectors: + - * / & | ~, comparisons, `min`, `max`, `abs`, and the functions below.

One of two operands may be a number, which counts for every lane. Unlike elsewhere in Numba, nothing becomes 64 bits
wide: int32 and float32 give float32. `/` and `abs` need float32.
"""

import operator
from functools import partial

from llvmlite import ir
from numba import types
from numba.core.cgutils import false_bit, get_or_insert_function, int32_t, intp_t
from numba.extending import intrinsic, lower_builtin, type_callable

from vidinpaint.numerics.simd.vector import Vector, chosen, converted, lane_type

_INSTRUCTIONS = {
    "add": {types.float32: "fadd", types.int32: "add"},
    "sub": {types.float32: "fsub", types.int32: "sub"},
    "mul": {types.float32: "fmul", types.int32: "mul"},
    "truediv": {types.float32: "fdiv"},
    "and": {types.boolean: "and_"},
    "or": {types.boolean: "or_"},
}
_COMPARISONS = {operator.lt: "<", operator.le: "<=", operator.eq: "==", operator.ge: ">=", operator.gt: ">"}
_NUMBERS = types.float32, types.int32


@intrinsic
def where(_, condition, yes, no):
    """As `np.where`."""
    vector = _common(condition, yes, no)

    def generate(context, builder, signature, values):
        both = (converted(context, builder, *one, vector) for one in zip(values[1:], (yes, no)))
        return builder.select(values[0], *both)

    return vector(condition, yes, no), generate


@intrinsic
def whole(_, vector):
    """int32 of float32, rounded towards zero; undefined for NaN and beyond the range of int32."""

    def generate(context, builder, signature, values):
        return builder.fptosi(values[0], ir.VectorType(int32_t, vector.length))

    return Vector(types.int32, vector.length)(vector), generate


@intrinsic
def root(_, vector):
    """Square roots of float32."""
    return vector(vector), lambda context, builder, signature, values: _call(builder, "sqrt", *values)


@intrinsic
def total(_, vector):
    """The sum of all lanes of float32."""

    def generate(context, builder, signature, values):
        return builder.extract_element(_folded(builder, values[0]), int32_t(0))

    return types.float32(vector), generate


@intrinsic
def any_of(_, vector):
    """Whether any lane of bool is true."""
    bits = ir.IntType(vector.length)

    def generate(context, builder, signature, values):
        return builder.icmp_unsigned("!=", builder.bitcast(values[0], bits), bits(0))

    return types.boolean(vector), generate


@intrinsic
def first_of(_, vector):
    """The first lane of bool that is true; their number if none is."""

    def generate(context, builder, signature, values):
        return builder.zext(builder.cttz(builder.bitcast(values[0], ir.IntType(vector.length)), false_bit), intp_t)

    return types.intp(vector), generate


def _folded(builder, value):
    """A vector of one lane: halves are added to each other."""
    length = value.type.count
    if length == 1:
        return value
    first, second = chosen(builder, value, range(length // 2)), chosen(builder, value, range(length // 2, length))
    if length % 2:
        return builder.fadd(_folded(builder, first), _folded(builder, second))
    return _folded(builder, builder.fadd(first, second))


def _call(builder, name, value):
    kind = ir.FunctionType(value.type, [value.type])
    return builder.call(get_or_insert_function(builder.module, kind, f"llvm.{name}.v{value.type.count}f32"), [value])


def _common(*kinds):
    """The vector in which operands of these types are combined; None if there is none."""
    lengths = {kind.length for kind in kinds if isinstance(kind, Vector)}
    if len(lengths) == 1 and all(isinstance(kind, Vector | types.Number | types.Boolean) for kind in kinds):
        return Vector(lane_type(*kinds), *lengths)
    return None


def _binary(function, dtypes, instruction, result=None) -> None:
    """Let a function take two vectors of some dtypes; instruction(builder, dtype, first, second) computes it."""

    def result_type(first, second):
        vector = _common(first, second)
        return Vector(result or vector.dtype, vector.length) if vector and vector.dtype in dtypes else None

    def generate(context, builder, signature, values):
        vector = _common(*signature.args)
        both = (converted(context, builder, *one, vector) for one in zip(values, signature.args))
        return instruction(builder, vector.dtype, *both)

    type_callable(function)(lambda _: result_type)
    for kinds in (Vector, Vector), (Vector, types.Number), (types.Number, Vector):
        lower_builtin(function, *kinds)(generate)


def _unary(function, dtype, instruction) -> None:
    type_callable(function)(lambda _: lambda kind: kind if isinstance(kind, Vector) and kind.dtype == dtype else None)
    lower_builtin(function, Vector)(lambda context, builder, signature, values: instruction(builder, *values))


def _named(names, builder, dtype, first, second):
    return getattr(builder, names[dtype])(first, second)


def _compared(sign, builder, dtype, first, second):
    return (builder.fcmp_ordered if dtype == types.float32 else builder.icmp_signed)(sign, first, second)


def _extreme(sign, builder, dtype, first, second):
    """As in Python, the first where one is NaN."""
    return builder.select(_compared(sign, builder, dtype, second, first), second, first)


for _name, _names in _INSTRUCTIONS.items():
    for _form in f"__{_name}__", f"__i{_name}__":
        _binary(getattr(operator, _form), _names, partial(_named, _names))
for _function, _sign in _COMPARISONS.items():
    _binary(_function, _NUMBERS, partial(_compared, _sign), types.boolean)
_binary(min, _NUMBERS, partial(_extreme, "<"))
_binary(max, _NUMBERS, partial(_extreme, ">"))
_unary(abs, types.float32, lambda builder, value: _call(builder, "fabs", value))
_unary(operator.invert, types.boolean, ir.IRBuilder.not_)
