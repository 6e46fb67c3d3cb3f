"""A dict finds an entry by its key, and a heap keeps the entries by deadline. Every call first
drops what has expired, so the rest of it sees only live entries. heapq cannot remove an entry, so a
replaced one stays until it reaches the top, or until most of the heap is outdated and is rebuilt.

Cost: amortized O(log n) per call.
"""

from __future__ import annotations

import heapq
import itertools
import math
from dataclasses import dataclass, field
from typing import Generic, Protocol, TypeVar

K = TypeVar("K")
V = TypeVar("V")


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 10^15. May step back."""
        ...


@dataclass(order=True)
class _Entry(Generic[K, V]):
    expires_at: float
    order: int
    key: K = field(compare=False)
    value: V = field(compare=False)


class TtlCache(Generic[K, V]):
    def __init__(self, *, clock: Clock, ttl_ms: float, capacity: float = math.inf) -> None:
        _require_limit("ttl_ms", ttl_ms)
        _require_limit("capacity", capacity)
        self._clock = clock
        self._ttl_ms = ttl_ms
        self._capacity = capacity
        self._now = 0
        self._sets = itertools.count()
        self._entries: dict[K, _Entry[K, V]] = {}
        self._heap: list[_Entry[K, V]] = []

    @property
    def size(self) -> int:
        self.prune()
        return len(self._entries)

    def set(self, key: K, value: V, ttl_ms: float | None = None) -> None:
        if ttl_ms is None:
            ttl_ms = self._ttl_ms
        _require_limit("ttl_ms", ttl_ms)
        self.delete(key)
        while len(self._entries) >= self._capacity:
            self._pop_soonest()
        entry = self._entries[key] = _Entry(self._now + ttl_ms, next(self._sets), key, value)
        heapq.heappush(self._heap, entry)
        if len(self._heap) > 2 * len(self._entries):
            self._heap = list(self._entries.values())
            heapq.heapify(self._heap)

    def get(self, key: K) -> V | None:
        return self._entries[key].value if self.has(key) else None

    def has(self, key: K) -> bool:
        self.prune()
        return key in self._entries

    def ttl(self, key: K) -> float:
        return self._entries[key].expires_at - self._now if self.has(key) else 0

    def delete(self, key: K) -> bool:
        self.prune()
        return self._entries.pop(key, None) is not None

    def prune(self) -> None:
        self._now = max(self._now, self._clock.now())
        while self._heap and self._heap[0].expires_at <= self._now:
            self._pop_soonest()

    def _pop_soonest(self) -> None:
        entry = heapq.heappop(self._heap)
        if self._entries.get(entry.key) is entry:
            del self._entries[entry.key]


def _require_limit(name: str, value: float) -> None:
    if value != math.inf and not (isinstance(value, int) and value >= 1):
        raise ValueError(f"{name} must be an integer >= 1 or math.inf, got {value!r}")
