from __future__ import annotations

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
        """
        Args:
            limit: An integer, 0–10^6.
            window_ms: An integer, 1–10^9.
        """
        raise NotImplementedError("SlidingWindowCounter.__init__")

    def try_acquire(self, key: str, cost: int = 1) -> Decision:
        """`cost` is an integer >= 1, default 1."""
        raise NotImplementedError("SlidingWindowCounter.try_acquire")
