from __future__ import annotations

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
        """
        Args:
            limit: An integer, 0 to 10^6.
            window_ms: An integer, 1 to 10^9.
        """
        raise NotImplementedError("DistributedRateLimiter.__init__")

    async def try_acquire(self, key: str, cost: int = 1) -> Decision:
        """`cost`: an integer >= 1; default 1."""
        raise NotImplementedError("DistributedRateLimiter.try_acquire")
