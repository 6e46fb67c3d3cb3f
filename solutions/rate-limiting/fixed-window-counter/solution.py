"""All keys share the same windows, so one Counter is enough. The first call after a window ends
clears it; no timer is needed.

Cost: amortized O(1) time; memory for the keys of one window.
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


class FixedWindowCounter:
    def __init__(self, *, clock: Clock, limit: int, window_ms: int) -> None:
        _require_int("limit", limit, 0, 10**6)
        _require_int("window_ms", window_ms, 1, 10**9)
        self._clock = clock
        self._limit = limit
        self._window_ms = window_ms
        self._now_ms = 0
        self._end_ms = 0
        self._spent: Counter[str] = Counter()

    def try_acquire(self, key: str, cost: int = 1) -> Decision:
        _require_int("cost", cost, 1)
        self._now_ms = max(self._now_ms, self._clock.now())
        if self._now_ms >= self._end_ms:
            self._spent.clear()
            self._end_ms = (self._now_ms // self._window_ms + 1) * self._window_ms
        left = self._limit - self._spent[key]
        if cost > left:
            wait_ms = math.inf if cost > self._limit else self._end_ms - self._now_ms
            return Decision(allowed=False, remaining=left, retry_after_ms=wait_ms)
        self._spent[key] += cost
        return Decision(allowed=True, remaining=left - cost, retry_after_ms=0)


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
