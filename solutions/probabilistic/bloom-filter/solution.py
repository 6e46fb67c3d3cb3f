"""A key sets k of m bits, and counts as present when all k are set. Other keys may have set them,
so the error is one-sided. Two hashes are enough for k positions: h1 + i * h2.

Cost: O(k) time and two hashes per call; m / 8 bytes.
"""

from __future__ import annotations

import copy
import math
from collections.abc import Callable

# A uniform integer in [0, 2^32). Different integer seeds give independent hashes.
Hash32 = Callable[[str, int], int]


class BloomFilter:
    def __init__(self, *, expected_items: int, false_positive_rate: float, hash: Hash32) -> None:
        if not isinstance(expected_items, int) or expected_items < 1:
            raise ValueError(f"expected_items must be an integer >= 1, got {expected_items!r}")
        if not 0 < false_positive_rate < 1:
            raise ValueError(f"false_positive_rate must be in (0, 1), got {false_positive_rate!r}")
        ln2 = math.log(2)
        self.bit_count = math.ceil(-expected_items * math.log(false_positive_rate) / ln2**2)
        self.hash_count = max(1, round(self.bit_count / expected_items * ln2))
        self._hash = hash
        # Not one big int: ints are immutable, so setting a bit would copy all of them.
        self._bits = bytearray((self.bit_count + 7) // 8)

    def add(self, key: str) -> None:
        for bit in self._positions(key):
            self._bits[bit // 8] |= 1 << (bit % 8)

    def has(self, key: str) -> bool:
        return all(self._bits[bit // 8] & (1 << (bit % 8)) for bit in self._positions(key))

    def union(self, other: BloomFilter) -> BloomFilter:
        if (other.bit_count, other.hash_count) != (self.bit_count, self.hash_count):
            raise ValueError("union needs two filters of the same bit_count and hash_count")
        both = copy.copy(self)
        both._bits = bytearray(a | b for a, b in zip(self._bits, other._bits))
        return both

    def _positions(self, key: str) -> list[int]:
        start = self._hash(key, 0)
        # A step of 0 would give the same position k times.
        step = self._hash(key, 1) % self.bit_count or 1
        return [(start + i * step) % self.bit_count for i in range(self.hash_count)]
