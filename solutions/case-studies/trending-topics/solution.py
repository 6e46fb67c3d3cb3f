"""Count mentions per slot, and keep running totals for the window. A slot is added to the totals
when it ends, and subtracted when it leaves. Undoing the latest of these steps gives `previous`.

Cost: amortized O(1) per mention, and one ranking in each slot in which someone reads the list.
"""

from __future__ import annotations

import heapq
import unicodedata
from collections import Counter, deque
from dataclasses import dataclass
from typing import Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Trend:
    topic: str
    count: int
    previous: int


def normalize_topic(raw: str) -> str | None:
    spaced = " ".join(unicodedata.normalize("NFKC", raw).split())
    topic = spaced.lower().removeprefix("#").removeprefix(" ")
    return topic if 1 <= len(topic) <= 100 else None


class TrendingTopics:
    def __init__(
        self, *, clock: Clock, window_ms: int, refresh_ms: int, k: int, min_count: int
    ) -> None:
        _require_int("window_ms", window_ms, 1)
        _require_int("refresh_ms", refresh_ms, 1)
        _require_int("k", k, 1)
        _require_int("min_count", min_count, 1)
        if window_ms % refresh_ms != 0:
            raise ValueError("refresh_ms must divide window_ms")
        self._clock = clock
        self._refresh_ms = refresh_ms
        self._k = k
        self._min_count = min_count
        self._slots_per_window = window_ms // refresh_ms
        self._slot = 0
        self._running: Counter[str] = Counter()
        # Oldest first, with their numbers. Slots without any call are missing.
        self._window: deque[tuple[int, Counter[str]]] = deque()
        self._totals: Counter[str] = Counter()
        # How the totals differ from those during the slot before.
        self._rise: Counter[str] = Counter()
        self._ranking: list[Trend] | None = None

    def record(self, raw: str, times: int = 1) -> None:
        _require_int("times", times, 1)
        self._catch_up()
        if topic := normalize_topic(raw):
            self._running[topic] += times

    def top(self) -> list[Trend]:
        self._catch_up()
        if self._ranking is None:
            trends = (
                Trend(topic, count, previous=count - self._rise[topic])
                for topic, count in self._totals.items()
                if count >= self._min_count
            )
            self._ranking = heapq.nsmallest(
                self._k, trends, key=lambda trend: (-trend.count, trend.previous, trend.topic)
            )
        return list(self._ranking)

    def count_of(self, raw: str) -> int:
        self._catch_up()
        topic = normalize_topic(raw)
        return 0 if topic is None else self._totals[topic]

    def _catch_up(self) -> None:
        slot = self._clock.now() // self._refresh_ms
        if slot <= self._slot:
            return
        self._window.append((self._slot, self._running))
        self._totals.update(self._running)
        self._rise = self._running.copy() if slot == self._slot + 1 else Counter()
        self._slot, self._running, self._ranking = slot, Counter(), None

        first_slot = slot - self._slots_per_window
        while self._window and self._window[0][0] < first_slot:
            old_slot, counts = self._window.popleft()
            if old_slot == first_slot - 1:
                self._rise.subtract(counts)
            for topic, count in counts.items():
                self._totals[topic] -= count
                if self._totals[topic] == 0:
                    del self._totals[topic]


def _require_int(name: str, value: int, low: int) -> None:
    if not isinstance(value, int) or value < low:
        raise ValueError(f"{name} must be an integer >= {low}, got {value!r}")
