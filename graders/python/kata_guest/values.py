"""Tells the bridge how to carry a Python value, and stands in for the spec's objects."""

import decimal
import enum
import numbers
from collections import abc
from typing import Any


class Foreign:
    """A value of the spec, which an attempt can only store and hand back."""

    def __repr__(self) -> str:
        return "<a value of the tests>"


class Port:
    """An object of the spec, such as a clock. `read` knows only the members that the stub declares."""

    def __init__(self, name: str, members: str, read: abc.Callable[["Port", str], object]) -> None:
        self._name, self._members, self._read = name, members.split(), read

    def __getattr__(self, member: str) -> object:
        if member.startswith("_"):
            raise AttributeError(member)
        if member not in self._members:
            known = ", ".join(self._members)
            raise AttributeError(f"{self._name} has no attribute {member!r}. It has: {known}")
        return self._read(self, member)

    def __deepcopy__(self, memo: object) -> "Port":
        return self

    def __repr__(self) -> str:
        return f"<{self._name}>"


def kind_of(cls: Any) -> str:
    """The `Kind` in bridge/session.ts, for a class that the bridge does not read by itself."""
    if hasattr(cls, "__dataclass_params__") and not issubclass(cls, BaseException):
        return "frozen" if cls.__dataclass_params__.frozen else "object"
    if issubclass(cls, enum.Enum):
        return "missing" if cls.__name__ == "Missing" else "scalar"
    if issubclass(cls, BaseException):
        return "error"
    if issubclass(cls, abc.Awaitable):
        return "coroutine" if issubclass(cls, abc.Coroutine) else "future"
    if issubclass(cls, (str, bytes, bytearray, memoryview, numbers.Real, decimal.Decimal)):
        return "scalar"
    if issubclass(cls, (abc.Mapping, abc.Sequence)):
        return "collection"
    return "function" if issubclass(cls, abc.Callable) else "object"


def plain(value: Any) -> object:
    """A scalar or a collection as the built-in type that it resembles."""
    match value:
        case enum.Enum():
            return value.value
        case str():
            return "".join(value)
        case bytes() | bytearray() | memoryview():
            return bytes(value)
        case int():
            return int(value)
        case numbers.Real() | decimal.Decimal():
            return float(value)
        case abc.Mapping():
            return dict(value)
    return list(value)


def overwrite(target: Any, source: Any) -> None:
    """Does to `target` what the caller did to its own copy, which is now `source`."""
    if isinstance(target, abc.MutableSequence):
        target.clear()
        target.extend(source)
    elif isinstance(target, abc.MutableMapping):
        target.clear()
        target.update(source)
    else:
        for name in getattr(source, "__dataclass_fields__", None) or vars(source):
            setattr(target, name, getattr(source, name))
