from __future__ import annotations

from collections.abc import Callable

# A uniform integer in [0, 2^32). Different integer seeds give independent hashes.
Hash32 = Callable[[str, int], int]


class BloomFilter:
    bit_count: int
    # Positions per key. Some may coincide.
    hash_count: int

    def __init__(
        self, *, expected_items: int, false_positive_rate: float, hash: Hash32
    ) -> None:
        """
        Args:
            expected_items: n: distinct keys, an integer >= 1.
            false_positive_rate: p: 0 < p < 1.
            hash: Use it, or a good hash of your own.
        """
        raise NotImplementedError("BloomFilter.__init__")

    def add(self, key: str) -> None:
        raise NotImplementedError("BloomFilter.add")

    def has(self, key: str) -> bool:
        raise NotImplementedError("BloomFilter.has")

    def union(self, other: BloomFilter) -> BloomFilter:
        raise NotImplementedError("BloomFilter.union")
