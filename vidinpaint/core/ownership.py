"""`owned`: a value that a stage may change in place, because no other value shares its memory.

The pixels of a window take more memory than everything else together. Where each stage hands them on to the next, they
exist once, and no time goes into copies.
"""

import dataclasses
from collections.abc import Iterable, Iterator
from typing import Any

import numpy as np


def owned(value: Any, others: Iterable[Any]) -> Any:
    """An array or a dataclass with arrays, of which those are copied that are read-only or that others use, too.

    others  arrays, dataclasses, tuples or anything else; only arrays among them and in their fields count
    """
    used = [array for other in others for array in _arrays(other)]

    def own(part: Any) -> Any:
        if not isinstance(part, np.ndarray):
            return part
        is_free = part.flags.writeable and not any(np.may_share_memory(part, array) for array in used)
        return part if is_free else part.copy()

    if dataclasses.is_dataclass(value) and not isinstance(value, type):
        return dataclasses.replace(value, **{name: own(part) for name, part in _fields(value).items()})
    return own(value)


def _arrays(value: Any) -> Iterator[np.ndarray]:
    parts = _fields(value).values() if dataclasses.is_dataclass(value) else [value]
    return (part for part in (value if isinstance(value, tuple) else parts) if isinstance(part, np.ndarray))


def _fields(value: Any) -> dict[str, Any]:
    return {field.name: getattr(value, field.name) for field in dataclasses.fields(value)}
