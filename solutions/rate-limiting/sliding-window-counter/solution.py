"""Count what a key spent in this window and the previous one, and weight the previous count by
`weight_ms`, the part of its window that a sliding window still covers. In integers:

    previous * weight_ms + (current + cost) * window_ms <= limit * window_ms

All keys share the same windows, so two Counters hold everything. Rotating them drops idle keys.

Cost: amortized O(1) time; memory for the keys of two windows.
"""

from __future__ import annotations

import math
from collections import Counter
from dataclasses import dataclass
from typing import Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Decision:
    allowed: bool
    remaining: int
    retry_after_ms: float


class SlidingWindowCounter:
    def __init__(self, *, clock: Clock, limit: int, window_ms: int) -> None:
        _require_int("limit", limit, 0, 10**6)
        _require_int("window_ms", window_ms, 1, 10**9)
        self._clock = clock
        self._limit = limit
        self._window_ms = window_ms
        self._now_ms = 0
        self._window = 0
        self._current: Counter[str] = Counter()
        self._previous: Counter[str] = Counter()

    def try_acquire(self, key: str, cost: int = 1) -> Decision:
        _require_int("cost", cost, 1)
        self._now_ms = max(self._now_ms, self._clock.now())
        window, elapsed_ms = divmod(self._now_ms, self._window_ms)
        if window > self._window:
            self._previous = self._current if window == self._window + 1 else Counter()
            self._current = Counter()
            self._window = window

        current, previous = self._current[key], self._previous[key]
        weight_ms = self._window_ms - elapsed_ms
        left = ((self._limit - current) * self._window_ms - previous * weight_ms) // self._window_ms
        if cost > left:
            return Decision(False, left, self._wait_ms(previous, current, cost, weight_ms))
        self._current[key] += cost
        return Decision(True, left - cost, 0)

    def _wait_ms(self, previous: int, current: int, cost: int, weight_ms: int) -> float:
        """The weight drops by 1 every millisecond: wait for the largest at which the cost fits."""
        room = self._limit - cost
        if room < 0:
            return math.inf
        if current <= room:
            return weight_ms - (room - current) * self._window_ms // previous
        # The current count alone is too high. It starts to fade when this window ends.
        return weight_ms + self._window_ms - room * self._window_ms // current


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
