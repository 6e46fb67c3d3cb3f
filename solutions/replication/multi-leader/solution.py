"""A node's write replaces its own earlier ones, so a key needs only the latest write of each node,
marked once something has replaced it. Two such sets merge node by node: the larger stamp wins, and
a mark is never removed. Neither order nor repetition can change the result.

Cost: O(nodes) time per write, read and change; O(nodes) memory per key.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Protocol, cast

from kata_kit import Json


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Batch:
    changes: list[Json]
    cursor: Json


@dataclass(frozen=True, order=True)
class _Write:
    """Writes compare by their stamps. Of two copies of one write, the marked one is larger."""

    ms: int
    count: int
    node: str
    is_replaced: bool
    value: str | None = field(compare=False)  # None is a delete.


class MultiLeaderNode:
    def __init__(self, *, id: str, clock: Clock) -> None:
        if not id:
            raise ValueError("id must not be empty")
        self._id = id
        self._clock = clock
        self._latest = (-1, 0)  # The ms and count of the largest stamp seen.
        self._writes: dict[str, dict[str, _Write]] = {}
        self._sequence = 0
        self._changed_at: OrderedDict[str, int] = OrderedDict()

    def put(self, key: str, value: str) -> None:
        self._write(key, value)

    def delete(self, key: str) -> None:
        self._write(key, None)

    def values(self, key: str) -> list[str]:
        return sorted({write.value for write in self._siblings(key) if write.value is not None})

    def get(self, key: str) -> str | None:
        siblings = self._siblings(key)
        return max(siblings).value if siblings else None

    def changes_since(self, cursor: Json = None) -> Batch:
        since = cast(int, cursor or 0)
        changes: list[Json] = []
        for key, sequence in reversed(self._changed_at.items()):
            if sequence <= since:
                break
            writes: list[Json] = [
                [write.ms, write.count, write.node, write.is_replaced, write.value]
                for write in self._writes[key].values()
            ]
            changes.append([key, writes])
        return Batch(changes, self._sequence)

    def apply(self, changes: Sequence[Json]) -> None:
        for key, writes in cast(Sequence[Any], changes):
            for fields in writes:
                self._see(key, _Write(*fields))

    def _write(self, key: str, value: str | None) -> None:
        for sibling in self._siblings(key):
            self._writes[key][sibling.node] = replace(sibling, is_replaced=True)
        ms, count = self._latest
        ms, count = max((self._clock.now(), 0), (ms, count + 1))
        self._see(key, _Write(ms, count, self._id, False, value))

    def _see(self, key: str, write: _Write) -> None:
        writes = self._writes.setdefault(key, {})
        if write.node in writes and write <= writes[write.node]:
            return
        writes[write.node] = write
        self._latest = max(self._latest, (write.ms, write.count))
        self._sequence += 1
        self._changed_at[key] = self._sequence
        self._changed_at.move_to_end(key)

    def _siblings(self, key: str) -> list[_Write]:
        return [write for write in self._writes.get(key, {}).values() if not write.is_replaced]
