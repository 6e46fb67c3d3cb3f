from __future__ import annotations

from collections.abc import Callable

# A uniform integer in [0, 2^32). Different integer seeds give independent hashes.
Hash32 = Callable[[str, int], int]


class CountMinSketch:
    # Counters per row.
    width: int
    # Rows.
    depth: int

    def __init__(self, *, epsilon: float, delta: float, hash: Hash32) -> None:
        """
        Args:
            epsilon: The error, as a share of the total: 0 < epsilon < 1.
            delta: The chance of a larger error: 0 < delta < 1.
            hash: Use it, or a good hash of your own.
        """
        raise NotImplementedError("CountMinSketch.__init__")

    @property
    def total(self) -> int:
        """The sum of all counts."""
        raise NotImplementedError("CountMinSketch.total")

    def add(self, key: str, count: int = 1) -> None:
        """`count` is an integer >= 1, by default 1."""
        raise NotImplementedError("CountMinSketch.add")

    def estimate(self, key: str) -> int:
        raise NotImplementedError("CountMinSketch.estimate")

    def merge(self, other: CountMinSketch) -> None:
        raise NotImplementedError("CountMinSketch.merge")
