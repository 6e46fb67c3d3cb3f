"""Exceptions on their way to the spec, and from it."""

import functools
import itertools
from types import TracebackType

from .allowed import MODULES
from .modules import loaded_files

MAX_FRAMES = 10
# A system may raise on purpose, to be tried again. These are mistakes that no retry heals.
BUGS = (
    ArithmeticError,
    AssertionError,
    AttributeError,
    ImportError,
    LookupError,
    NameError,
    NotImplementedError,
    RecursionError,
    SystemExit,
    TypeError,
    ValueError,
)


class RunEnded(BaseException):
    """The attempt used an object of an earlier test run."""


class AmbientError(Exception):
    """The attempt asked for real time or unseeded randomness."""


def describe_error(error: BaseException) -> dict[str, object]:
    try:
        message = str(error)
    except Exception:
        message = ""
    entries = []
    entry = error.__traceback__
    while entry is not None:
        if entry.tb_frame.f_code.co_filename in loaded_files:
            entries.append(entry)
        entry = entry.tb_next
    return {
        "classes": [it.__name__ for it in type(error).__mro__],
        "fullName": full_name(type(error)),
        "message": message,
        "isBug": isinstance(error, BUGS),
        "frames": "".join(describe_frame(it) for it in reversed(entries[-MAX_FRAMES:])),
    }


def full_name(cls: type) -> str:
    is_vague = cls.__name__ in ("Error", "error") and cls.__module__.lstrip("_") in MODULES
    return f"{cls.__module__.lstrip('_')}.{cls.__name__}" if is_vague else cls.__name__


def describe_frame(entry: TracebackType) -> str:
    """In the format of a JavaScript stack, which is what reports read."""
    code = entry.tb_frame.f_code
    _, _, column, _ = next(itertools.islice(code.co_positions(), entry.tb_lasti // 2, None))
    return f"\n    at {code.co_qualname} ({code.co_filename}:{entry.tb_lineno}:{(column or 0) + 1})"


def foreign_error(name: str, message: str) -> BaseException:
    return error_class(name)(message)


def derived_error(base: type[Exception], message: str) -> BaseException:
    return base.__new__(type(f"Special{base.__name__}", (base,), {}), message)


@functools.cache
def error_class(name: str) -> type[Exception]:
    known = {"RangeError": ValueError, "TypeError": TypeError, "Error": Exception}
    return known.get(name) or type(name, (Exception,), {})
