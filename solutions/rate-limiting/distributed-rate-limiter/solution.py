"""Increment first, check afterward. The store adds the cost and returns the new total in one atomic
step, so no two nodes can claim the same capacity. A request that went over the limit refunds its
cost to the same counter before it answers.

Cost: one store call for an allowed request, two for a denied one; no state per key in the node.
"""

from __future__ import annotations

import math
from contextlib import suppress
from dataclasses import dataclass
from typing import Literal, Protocol


class CounterStore(Protocol):
    """
    Each call acts atomically, sometime before it ends. A call that raises may or may
    not have acted. A counter created at t is absent (`None`) from t + ttl_ms on.
    """

    async def get(self, key: str) -> int | None: ...

    async def set(self, key: str, value: int, ttl_ms: int) -> None:
        """Restarts the TTL."""
        ...

    async def incr_by(self, key: str, amount: int, ttl_ms: int) -> int:
        """
        Returns the new value. An absent counter starts at 0; an existing one keeps its
        TTL.
        """
        ...

    async def compare_and_set(
        self, key: str, expected: int | None, value: int, ttl_ms: int
    ) -> bool:
        """Returns whether it wrote. An existing counter keeps its TTL."""
        ...


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 10^15; never decreases."""
        ...


@dataclass(frozen=True)
class Decision:
    allowed: bool
    remaining: int
    retry_after_ms: float
    degraded: bool


class DistributedRateLimiter:
    def __init__(
        self,
        *,
        store: CounterStore,
        clock: Clock,
        limit: int,
        window_ms: int,
        on_store_error: Literal["allow", "deny"],
    ) -> None:
        _require_int("limit", limit, 0, 10**6)
        _require_int("window_ms", window_ms, 1, 10**9)
        self._store = store
        self._clock = clock
        self._limit = limit
        self._window_ms = window_ms
        self._fails_open = on_store_error == "allow"

    async def try_acquire(self, key: str, cost: int = 1) -> Decision:
        _require_int("cost", cost, 1)
        if cost > self._limit:
            return Decision(False, 0, math.inf, degraded=False)
        now_ms = self._clock.now()
        window = now_ms // self._window_ms
        end_ms = (window + 1) * self._window_ms
        counter = f"{window}:{key}"
        try:
            total = await self._store.incr_by(counter, cost, self._window_ms)
        except Exception:
            return Decision(self._fails_open, 0, 0 if self._fails_open else 1_000, degraded=True)

        # After its window, the counter may have expired and restarted: a late answer means nothing.
        if total <= self._limit and self._clock.now() < end_ms:
            return Decision(True, self._limit - total, 0, degraded=False)

        # If the refund fails, the limit still holds. The capacity is lost until the window ends.
        with suppress(Exception):
            await self._store.incr_by(counter, -cost, self._window_ms)
        used = min(max(total - cost, 0), self._limit)
        return Decision(False, self._limit - used, end_ms - now_ms, degraded=False)


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
