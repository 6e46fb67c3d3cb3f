"""Counts what an instance of a system keeps, in the units of the harness's kept-entries.ts."""

import gc
from collections import deque
from types import FrameType, FunctionType, ModuleType

from .event_loop import Loop
from .values import Port

ENTRY_BYTES = 256
NOT_DATA = (int, float, type(None), ModuleType, FrameType, Loop, Port)


def kept_entries(module: ModuleType, service: object, loop: Loop) -> dict[str, int]:
    places = {
        **{f"the attribute {name}": it for name, it in getattr(service, "__dict__", {}).items()},
        **{f"the variable {name}": it for name, it in vars(module).items() if name[:2] != "__"},
        "the service": gc.get_referents(service),
        "running tasks": loop.tasks,
    }
    seen = {id(service)}
    return {place: count_entries(it, module.__name__, seen) for place, it in places.items()}


def count_entries(root: object, module_name: str, seen: set[int]) -> int:
    entries = 0
    waiting = [root]
    while waiting:
        value = waiting.pop()
        if isinstance(value, (str, bytes, bytearray)):
            entries += len(value) // ENTRY_BYTES
        elif not isinstance(value, NOT_DATA) and id(value) not in seen:
            seen.add(id(value))
            # A short tuple is a record, whose fields are no entries.
            if isinstance(value, (dict, list, set, frozenset, deque)) or is_long_tuple(value):
                entries += len(value)
            waiting += parts_of(value, module_name)
    return entries


def is_long_tuple(value: object) -> bool:
    return isinstance(value, tuple) and len(value) > 16


def parts_of(value: object, module_name: str) -> list[object]:
    if not isinstance(value, (type, FunctionType)):
        return gc.get_referents(value)
    if value.__module__ != module_name:
        return []
    if isinstance(value, type):
        return [it for name, it in vars(value).items() if name[:2] != "__"]
    return [value.__closure__, value.__defaults__, value.__kwdefaults__]
