from __future__ import annotations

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
    raise NotImplementedError("normalize_topic")


class TrendingTopics:
    def __init__(
        self, *, clock: Clock, window_ms: int, refresh_ms: int, k: int, min_count: int
    ) -> None:
        """
        All numbers are integers >= 1.

        Args:
            window_ms: A multiple of `refresh_ms`. Tested with up to 3,600 slots.
        """
        raise NotImplementedError("TrendingTopics.__init__")

    def record(self, raw: str, times: int = 1) -> None:
        """`times` is an integer >= 1, default 1."""
        raise NotImplementedError("TrendingTopics.record")

    def top(self) -> list[Trend]:
        raise NotImplementedError("TrendingTopics.top")

    def count_of(self, raw: str) -> int:
        raise NotImplementedError("TrendingTopics.count_of")
