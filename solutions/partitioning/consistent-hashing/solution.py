"""All virtual nodes are in one sorted list of (position, name). A key looks for the first one at or
after its own position and, past the end, starts again at index 0. The order of tuples settles every
tie, so the ring depends on its members and not on its history.

Cost, with V virtual nodes: a lookup is O(log V); `remove` and `share` are O(V). The first lookup
after an `add` sorts the list.
"""

from __future__ import annotations

import bisect
import math
from collections.abc import Callable

# Pure. Returns an integer in [0, 2^32); expect collisions.
RingHash = Callable[[str], int]


class HashRing:
    def __init__(self, *, hash: RingHash, space: int = 2**32, vnodes: int = 128) -> None:
        _require_int("space", space, 1, 2**32)
        _require_int("vnodes", vnodes, 1, 1_024)
        self._hash = hash
        self._space = space
        self._vnodes = vnodes
        self._members: set[str] = set()
        self._points: list[tuple[int, str]] = []
        self._is_sorted = True

    def add(self, node: str, vnodes: int | None = None) -> bool:
        if not isinstance(node, str):
            raise TypeError("node must be a string")
        if not node:
            raise ValueError("node must not be empty")
        if vnodes is None:
            vnodes = self._vnodes
        _require_int("vnodes", vnodes, 1, 1_024)
        if node in self._members:
            return False
        labels = [node, *(f"{node}#{i}" for i in range(1, vnodes))]
        self._points += [(self._position(label), node) for label in labels]
        self._is_sorted = False
        self._members.add(node)
        return True

    def remove(self, node: str) -> bool:
        if node not in self._members:
            return False
        self._members.remove(node)
        self._points = [point for point in self._points if point[1] != node]
        return True

    def nodes(self) -> list[str]:
        return sorted(self._members)

    def owner(self, key: str) -> str | None:
        return self.owners(key, 1)[0] if self._members else None

    def owners(self, key: str, count: int) -> list[str]:
        _require_int("count", count, 0)
        ring = self._ring()
        index = bisect.bisect_left(ring, (self._position(key), ""))
        met: dict[str, None] = {}  # A set that keeps its order.
        while len(met) < min(count, len(self._members)):
            _, node = ring[index % len(ring)]
            met[node] = None
            index += 1
        return list(met)

    def share(self, node: str) -> float:
        if node not in self._members:
            return 0.0
        ring = self._ring()
        owned = 0
        previous = ring[-1][0] - self._space
        for position, name in ring:
            if name == node:
                owned += position - previous
            previous = position
        return owned / self._space

    def _position(self, text: str) -> int:
        return self._hash(text) % self._space

    def _ring(self) -> list[tuple[int, str]]:
        if not self._is_sorted:
            self._points.sort()
            self._is_sorted = True
        return self._points


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
