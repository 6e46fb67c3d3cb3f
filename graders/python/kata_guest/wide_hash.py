"""The `hash` that an attempt calls: that of a 64-bit CPython, with the seed of the running process.

Dicts and sets keep the interpreter's own hash, so they work whichever process is running.
"""

import _imp
import math
import sys
from collections.abc import Callable
from decimal import Decimal
from fractions import Fraction
from types import FunctionType
from typing import Any

MODULUS = 2**61 - 1
MASK = 2**64 - 1
NUMBER_HASHES = (float.__hash__, Fraction.__hash__, Decimal.__hash__)
XX_PRIME_1, XX_PRIME_2, XX_PRIME_5 = 11400714785074694791, 14029467366897019727, 2870177450012600261


def wide_hash(ask_seed: Callable[[], int]) -> Callable[[Any], int]:
    """With the seed 0, ASCII text has the hash that it has with PYTHONHASHSEED=0."""

    def hash_of(value: Any) -> int:
        method = type(value).__hash__
        if method is str.__hash__:
            return bytes_hash(str.encode(value, "utf-8", "surrogatepass"), ask_seed())
        if method is int.__hash__:
            return int.__int__(value) if 0 <= value < MODULUS else ratio_hash(value, 1)
        if method is tuple.__hash__:
            return tuple_hash([hash_of(item) for item in value])
        if method is frozenset.__hash__:
            return tuple_hash(sorted(hash_of(item) for item in value))
        if isinstance(method, FunctionType) and method not in NUMBER_HASHES:
            # Such as the method of a dataclass or an enum. A copy of it calls this hash.
            scope = {"hash": hash_of, **method.__globals__}
            code, defaults, closure = method.__code__, method.__defaults__, method.__closure__
            result = FunctionType(code, scope, None, defaults, closure)(value)
            return signed(result) if -(2**63) <= result < 2**63 else ratio_hash(result, 1)
        narrow = hash(value)
        if isinstance(value, (bytes, memoryview)):
            return bytes_hash(bytes(value), ask_seed())
        if method in NUMBER_HASHES and value == value and abs(value) != math.inf:
            return ratio_hash(*value.as_integer_ratio())
        return narrow

    def hash_for_caller(value: Any, /) -> int:
        is_for_table = sys._getframe(1).f_code.co_name == "__hash__"
        return hash(value) if is_for_table else hash_of(value)

    return hash_for_caller


def bytes_hash(data: bytes, seed: int) -> int:
    """`source_hash` is SipHash-1-3, with all of its 64 bits."""
    return int.from_bytes(_imp.source_hash(seed, data), "little", signed=True) if data else 0


def ratio_hash(numerator: int, denominator: int) -> int:
    if denominator % MODULUS == 0:
        size = sys.hash_info.inf
    else:
        size = abs(numerator) * pow(denominator, -1, MODULUS) % MODULUS
    return signed(size if numerator >= 0 else -size)


def tuple_hash(hashes: list[int]) -> int:
    """xxHash, as in CPython's tupleobject.c."""
    mixed = XX_PRIME_5
    for each in hashes:
        mixed = (mixed + each * XX_PRIME_2) & MASK
        mixed = (mixed << 31 | mixed >> 33) * XX_PRIME_1 & MASK
    return signed(mixed + (len(hashes) ^ XX_PRIME_5 ^ 3527539))


def signed(bits: int) -> int:
    """The low 64 bits as a C integer. CPython keeps -1 for errors."""
    number = (bits + 2**63 & MASK) - 2**63
    return -2 if number == -1 else number
