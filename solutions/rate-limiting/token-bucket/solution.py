"""A bucket is a level and a timestamp, and each call adds the refill since then. To stay exact, one
token is `refill_ms` units: each millisecond then adds `refill_tokens` whole units.

A full bucket behaves like an unknown key. Buckets are kept in the order of their last update, and
full ones are dropped from the front.

Cost: amortized O(1) time; memory only for keys that took tokens within one filling time.
"""

from __future__ import annotations

import math
from collections import OrderedDict
from dataclasses import dataclass
from typing import NamedTuple, Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Decision:
    allowed: bool
    remaining: int
    retry_after_ms: float


class _Bucket(NamedTuple):
    units: int
    at_ms: int


class TokenBucket:
    def __init__(self, *, clock: Clock, capacity: int, refill_tokens: int, refill_ms: int) -> None:
        _require_int("capacity", capacity, 0, 10**6)
        _require_int("refill_tokens", refill_tokens, 0, 10**6)
        _require_int("refill_ms", refill_ms, 1, 10**9)
        self._clock = clock
        self._units_per_ms = refill_tokens
        self._units_per_token = refill_ms
        self._full = capacity * refill_ms
        self._now_ms = 0
        self._buckets: OrderedDict[str, _Bucket] = OrderedDict()

    def try_acquire(self, key: str, cost: int = 1) -> Decision:
        _require_int("cost", cost, 1)
        self._now_ms = max(self._now_ms, self._clock.now())
        self._forget_full_buckets()
        units = self._units(key)
        price = cost * self._units_per_token
        if price > units:
            return Decision(False, units // self._units_per_token, self._wait_ms(price, units))
        self._buckets[key] = _Bucket(units - price, self._now_ms)
        self._buckets.move_to_end(key)
        return Decision(True, (units - price) // self._units_per_token, 0)

    def _units(self, key: str) -> int:
        bucket = self._buckets.get(key)
        if bucket is None:
            return self._full
        return min(self._full, bucket.units + (self._now_ms - bucket.at_ms) * self._units_per_ms)

    def _wait_ms(self, price: int, units: int) -> float:
        if price > self._full or self._units_per_ms == 0:
            return math.inf
        return (price - units + self._units_per_ms - 1) // self._units_per_ms

    def _forget_full_buckets(self) -> None:
        while self._buckets and self._units(next(iter(self._buckets))) == self._full:
            self._buckets.popitem(last=False)


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
