"""This Python is 32-bit. These stand-ins take the sizes that a 64-bit one takes."""

import _bisect
import abc
import array as array_module
import ast
import bisect
import collections
import copy
import copyreg
import functools
import io
import itertools
import random
import struct
import sys
from builtins import len as narrow_len
from collections.abc import Callable
from typing import Any

NARROW_MAX = 2**31 - 1
WIDE_MAX = 2**63 - 1
# They only iterate over a range, or build a list that would not fit into memory anyway.
ITERATING = frozenset("all any enumerate list map reversed set sorted sum tuple zip".split())

narrow_deque, narrow_islice, narrow_repeat = collections.deque, itertools.islice, itertools.repeat
narrow_array, narrow_cache = array_module.array, functools._lru_cache_wrapper
NarrowBytesIO, NarrowStruct, narrow_unpack_from = io.BytesIO, struct.Struct, struct.unpack_from


def widen_sizes() -> None:
    """Call it after the standard library is imported, which keeps the faster originals."""
    sys.maxsize = WIDE_MAX
    sys.hash_info = copy.replace(sys.hash_info, width=64, modulus=2**61 - 1)
    itertools.islice, itertools.repeat = islice, repeat
    io.BytesIO, struct.Struct, struct.unpack_from = BytesIO, Struct, unpack_from
    functools._lru_cache_wrapper = lambda function, maxsize, *rest: narrow_cache(
        function, clamped(maxsize), *rest
    )
    vars(random)["len"] = wide_len


def clamped(limit: Any) -> Any:
    """A limit of 2**31 items is as good as any higher one, because no test run can reach it."""
    return NARROW_MAX if isinstance(limit, int) and NARROW_MAX < limit <= WIDE_MAX else limit


def islice(iterable: Any, /, *bounds: Any) -> Any:
    try:
        return narrow_islice(iterable, *bounds)
    except ValueError:
        pass
    return narrow_islice(iterable, *map(clamped, bounds))


def repeat(object: Any, times: Any = None) -> Any:
    return narrow_repeat(object) if times is None else narrow_repeat(object, clamped(times))


def may_have_long_deques(tree: ast.AST) -> bool:
    """Whether the code gives a deque a `maxlen` that it does not spell out, or subclasses one."""
    for node in ast.walk(tree):
        match node:
            case ast.keyword("maxlen", ast.Constant(int(limit))) if limit <= NARROW_MAX:
                pass
            case ast.keyword("maxlen"):
                return True
            case ast.Call(callee, [_, _]) | ast.ClassDef(bases=[callee, *_]):
                if "deque" in ast.unparse(callee):
                    return True
    return False


def widen_deque() -> None:
    collections.deque = deque


class deque(narrow_deque):
    __module__ = "collections"
    __slots__ = ("__maxlen",)

    def __init__(self, iterable: Any = (), maxlen: int | None = None) -> None:
        narrow_deque.__init__(self, iterable, clamped(maxlen))
        self.__maxlen = maxlen

    @property
    def maxlen(self) -> int | None:
        narrow = super().maxlen
        return self.__maxlen if narrow == NARROW_MAX else narrow


def may_have_long_items(tree: ast.AST) -> bool:
    """Whether the code has the type code of an array of C's `long`."""
    return any(isinstance(it, ast.Constant) and it.value in ("l", "L") for it in ast.walk(tree))


def widen_array() -> None:
    array_module.array = array
    # pickle looks a class up by its name, and would find the stand-in.
    copyreg.pickle(narrow_array, lambda it: (array, (it.typecode, it.tobytes())))


class array(narrow_array, metaclass=abc.ABCMeta):
    """C's `long` has 64 bits, as on Linux and macOS."""

    __module__ = "array"

    def __new__(cls, typecode: str, /, *items: Any, **keywords: Any) -> Any:
        wide = {"l": "q", "L": "Q"}.get(typecode, typecode)
        return narrow_array.__new__(narrow_array if cls is array else cls, wide, *items, **keywords)

    @classmethod
    def __subclasshook__(cls, other: type) -> Any:
        return issubclass(other, narrow_array) if cls is array else NotImplemented


class BytesIO(NarrowBytesIO):
    """A damaged length field asks for gigabytes."""

    __module__ = "io"

    def read(self, size: int | None = -1, /) -> bytes:
        return NarrowBytesIO.read(self, clamped(size))

    def seek(self, offset: int, whence: int = 0, /) -> int:
        start = self.tell() if whence == io.SEEK_CUR else 0
        if start + offset > NARROW_MAX:
            return NarrowBytesIO.seek(self, NARROW_MAX)
        return NarrowBytesIO.seek(self, offset, whence)


class Struct(NarrowStruct):
    __module__ = "struct"

    def unpack_from(self, buffer: Any, offset: int = 0) -> tuple[Any, ...]:
        return NarrowStruct.unpack_from(self, buffer, clamped(offset))


def unpack_from(format: Any, /, buffer: Any, offset: int = 0) -> tuple[Any, ...]:
    return narrow_unpack_from(format, buffer, clamped(offset))


def may_have_long_sequences(tree: ast.AST) -> bool:
    """Whether the code keeps a range, or has a sequence that computes its length or its items."""
    iterated: set[ast.AST] = set()
    # A node comes before its parts.
    for node in ast.walk(tree):
        match node:
            case ast.For(iter=items) | ast.comprehension(iter=items):
                iterated.add(items)
            case ast.Call(ast.Name(name), args) if name in ITERATING:
                iterated.update(args)
            case ast.Call(ast.Name("range")) if node not in iterated:
                return True
            case ast.FunctionDef(
                "__len__", body=[*_, ast.Return(ast.Call(ast.Name("len")) | ast.Attribute())]
            ):
                pass
            case ast.FunctionDef("__len__" | "__getitem__"):
                return True
    return False


def wide_len(sized: Any, /) -> int:
    try:
        return narrow_len(sized)
    except OverflowError:
        length = sized.index(sized[-1]) + 1 if type(sized) is range else sized.__len__()
    if length > WIDE_MAX:
        raise OverflowError("the length is 2**63 or more")
    return length


def widen_bisect() -> None:
    """Lets `bisect` search a range of any length."""
    bisect.bisect_left = wide_search(_bisect.bisect_left)
    bisect.bisect_right = bisect.bisect = wide_search(_bisect.bisect_right)


def wide_search(narrow_search: Callable[..., int]) -> Callable[..., int]:
    def search(a: Any, x: Any, lo: int = 0, hi: int | None = None, *, key: Any = None) -> int:
        try:
            return narrow_search(a, x, lo, hi, key=key)
        except OverflowError:
            end = wide_len(a) if hi is None else hi
        while lo < end:
            middle = (lo + end) // 2
            if narrow_search([a[middle]], x, key=key) == 0:
                end = middle
            else:
                lo = middle + 1
        return lo

    return search
