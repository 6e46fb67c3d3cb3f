"""One dict is always up to date. Around it are value counts, a heap of deadlines, an undo log and
each key's committed versions. `_put` alone changes the dict, so the counts always agree with it.

Cost: amortized O(log n) per read or write; a commit or rollback pays for the changes it settles.
"""

from __future__ import annotations

import bisect
import heapq
import math
from collections import Counter
from typing import NamedTuple, Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


class _Entry(NamedTuple):
    """Immutable, so the dict, the undo log and the history can share it."""

    value: str
    expires_at_ms: float = math.inf


class _Version(NamedTuple):
    from_ms: int
    entry: _Entry | None


class StagedStore:
    def __init__(self, clock: Clock | None = None) -> None:
        self._clock = clock
        self._now_ms = 0
        self._entries: dict[str, _Entry] = {}
        self._counts: Counter[str] = Counter()
        self._deadlines: list[tuple[float, str]] = []
        # What each uncommitted write replaced, and the length of that log at each open `begin`.
        self._undo: list[tuple[str, _Entry | None]] = []
        self._marks: list[int] = []
        self._history: dict[str, list[_Version]] = {}
        self._snapshots: dict[str, tuple[int, dict[str, _Entry]]] = {}

    def set(self, key: str, value: str) -> None:
        self._catch_up()
        self._write(key, _Entry(value))

    def get(self, key: str) -> str | None:
        self._catch_up()
        entry = self._entries.get(key)
        return None if entry is None else entry.value

    def delete(self, key: str) -> bool:
        if self.get(key) is None:
            return False
        self._write(key, None)
        return True

    def scan(self, prefix: str) -> list[tuple[str, str]]:
        self._catch_up()
        return sorted(
            (key, entry.value) for key, entry in self._entries.items() if key.startswith(prefix)
        )

    def size(self) -> int:
        self._catch_up()
        return len(self._entries)

    def count(self, value: str) -> int:
        self._catch_up()
        return self._counts[value]

    def begin(self) -> None:
        self._marks.append(len(self._undo))

    def commit(self) -> bool:
        if not self._marks:
            return False
        self._marks.pop()
        if not self._marks:
            self._catch_up()
            for key, _ in self._undo:
                self._record(key)
            self._undo.clear()
        return True

    def rollback(self) -> bool:
        if not self._marks:
            return False
        mark = self._marks.pop()
        while len(self._undo) > mark:
            self._put(*self._undo.pop())
        return True

    def set_for(self, key: str, value: str, ttl_ms: int) -> None:
        _require_int("ttl_ms", ttl_ms, 1, 10**12)
        self._write(key, _Entry(value, self._catch_up() + ttl_ms))

    def ttl(self, key: str) -> float | None:
        now_ms = self._catch_up()
        entry = self._entries.get(key)
        return None if entry is None else entry.expires_at_ms - now_ms

    def get_at(self, key: str, at_ms: int) -> str | None:
        _require_int("at_ms", at_ms, 0, self._catch_up())
        return self._value_at(key, at_ms)

    def scan_at(self, prefix: str, at_ms: int) -> list[tuple[str, str]]:
        _require_int("at_ms", at_ms, 0, self._catch_up())
        keys = sorted(key for key in self._history if key.startswith(prefix))
        return [(key, value) for key in keys if (value := self._value_at(key, at_ms)) is not None]

    def snapshot(self) -> str:
        self._require_no_transaction()
        id = str(len(self._snapshots))
        self._snapshots[id] = self._catch_up(), dict(self._entries)
        return id

    def restore(self, id: str) -> bool:
        self._require_no_transaction()
        if id not in self._snapshots:
            return False
        taken_at_ms, entries = self._snapshots[id]
        paused_ms = self._catch_up() - taken_at_ms
        for key in self._entries.keys() - entries.keys():
            self._write(key, None)
        for key, entry in entries.items():
            self._write(key, _Entry(entry.value, entry.expires_at_ms + paused_ms))
        return True

    def _catch_up(self) -> int:
        """Drops what has expired, and returns the time. That needs no undo: time only runs on."""
        if self._clock is not None:
            self._now_ms = max(self._now_ms, self._clock.now())
        while self._deadlines and self._deadlines[0][0] <= self._now_ms:
            deadline, key = heapq.heappop(self._deadlines)
            # The key may have been written again since this deadline was set.
            if key in self._entries and self._entries[key].expires_at_ms == deadline:
                self._put(key, None)
        return self._now_ms

    def _write(self, key: str, entry: _Entry | None) -> None:
        """A change that the caller asked for."""
        before = self._entries.get(key)
        self._put(key, entry)
        if self._marks:
            self._undo.append((key, before))
        else:
            self._record(key)

    def _put(self, key: str, entry: _Entry | None) -> None:
        if key in self._entries:
            self._counts[self._entries.pop(key).value] -= 1
        if entry is None:
            return
        self._entries[key] = entry
        self._counts[entry.value] += 1
        if entry.expires_at_ms < math.inf:
            heapq.heappush(self._deadlines, (entry.expires_at_ms, key))

    def _record(self, key: str) -> None:
        self._history.setdefault(key, []).append(_Version(self._now_ms, self._entries.get(key)))

    def _value_at(self, key: str, at_ms: int) -> str | None:
        versions = self._history.get(key, [])
        known = bisect.bisect_right(versions, at_ms, key=lambda version: version.from_ms)
        entry = versions[known - 1].entry if known else None
        return entry.value if entry is not None and at_ms < entry.expires_at_ms else None

    def _require_no_transaction(self) -> None:
        if self._marks:
            raise RuntimeError("commit or roll back the open transaction first")


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
