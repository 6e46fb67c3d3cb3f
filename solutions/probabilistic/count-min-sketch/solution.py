"""Each row hashes a key to one counter, which other keys can only raise. A row of e / epsilon
counters is off by more than epsilon * total with probability at most 1 / e. The smallest of
ln(1 / delta) independent rows is off only if all of them are.

Cost: `add` and `estimate` take `depth` hashes; `merge` and memory are O(width * depth).
"""

from __future__ import annotations

import math
from collections.abc import Callable

# A uniform integer in [0, 2^32). Different integer seeds give independent hashes.
Hash32 = Callable[[str, int], int]


class CountMinSketch:
    def __init__(self, *, epsilon: float, delta: float, hash: Hash32) -> None:
        if not (0 < epsilon < 1 and 0 < delta < 1):
            raise ValueError(f"epsilon and delta must be in (0, 1), got {epsilon!r} and {delta!r}")
        self.width = math.ceil(math.e / epsilon)
        self.depth = math.ceil(math.log(1 / delta))
        self._hash = hash
        self._rows = [[0] * self.width for _ in range(self.depth)]
        self._total = 0

    @property
    def total(self) -> int:
        return self._total

    def add(self, key: str, count: int = 1) -> None:
        if not isinstance(count, int) or count < 1:
            raise ValueError(f"count must be an integer >= 1, got {count!r}")
        for seed, row in enumerate(self._rows):
            row[self._hash(key, seed) % self.width] += count
        self._total += count

    def estimate(self, key: str) -> int:
        return min(row[self._hash(key, seed) % self.width] for seed, row in enumerate(self._rows))

    def merge(self, other: CountMinSketch) -> None:
        if (other.width, other.depth) != (self.width, self.depth):
            raise ValueError("merge needs two sketches of the same width and depth")
        for ours, theirs in zip(self._rows, other._rows):
            ours[:] = [a + b for a, b in zip(ours, theirs)]
        self._total += other._total
