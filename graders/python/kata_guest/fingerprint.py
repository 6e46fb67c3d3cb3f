"""Tells whether a value has changed, without running any of the attempt's code."""

import array
import gc
import itertools
import random
from collections import deque
from types import CellType, SimpleNamespace

MAX_OBJECTS = 5_000
SCALARS = (str, bytes, int, float, bool, type(None))
CONTAINERS = (dict, list, set, deque, bytearray, array.array)


def fingerprint(root: object, module_name: str) -> list[object]:
    """Looks into containers and the module's own objects, but not into a logger, for example."""
    parts: list[object] = []
    seen: set[int] = set()
    waiting = deque([root])
    while waiting and len(parts) < MAX_OBJECTS:
        value = waiting.popleft()
        if type(value) in SCALARS:
            parts.append(value)
        elif id(value) not in seen:
            seen.add(id(value))
            inner = contents(value, module_name)
            parts.append(len(inner))
            waiting += inner[:MAX_OBJECTS]
    return parts


def contents(value: object, module_name: str) -> list[object]:
    cls = type(value)
    if issubclass(cls, dict):
        return [it for entry in dict.items(value) for it in entry]  # type: ignore[arg-type]
    if cls in (bytearray, array.array):
        return [bytes(value)]  # type: ignore[call-overload]
    if cls is itertools.count:
        return [repr(value)]
    if cls is random.Random:
        return [hash(value.getstate()[1])]  # type: ignore[attr-defined]
    is_own = cls.__module__ == module_name
    if not is_own and not issubclass(cls, (*CONTAINERS, tuple, CellType, SimpleNamespace)):
        return []
    return [it for it in gc.get_referents(value) if not isinstance(it, type)]


def is_constant(value: object) -> bool:
    if isinstance(value, tuple | frozenset):
        return all(is_constant(it) for it in value)
    # A bare object is a marker, such as the one before the keywords in the key of a cache.
    return type(value) in (*SCALARS, object)
