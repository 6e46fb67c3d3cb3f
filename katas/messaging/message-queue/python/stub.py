from __future__ import annotations

import math
from dataclasses import dataclass
from typing import Generic, Protocol, TypeVar

T = TypeVar("T")


class QueueFullError(Exception):
    pass


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 2^42."""
        ...


@dataclass(frozen=True)
class Received(Generic[T]):
    id: str
    receipt: str
    body: T
    # Receives from this queue, including this one.
    receives: int
    # None if sent without one.
    group: str | None = None


@dataclass(frozen=True)
class Counts:
    ready: int
    delayed: int
    in_flight: int


class MessageQueue(Generic[T]):
    def __init__(
        self,
        *,
        clock: Clock,
        visibility_ms: int = 30_000,
        max_receives: float = math.inf,
        dead_letter: MessageQueue[T] | None = None,
        max_size: float = math.inf,
    ) -> None:
        """
        Args:
            visibility_ms: At least 1; default 30,000.
            max_receives: At least 1, or math.inf (default).
            max_size: At least 1, or math.inf (default).
        """
        raise NotImplementedError("MessageQueue.__init__")

    def send(self, body: T, *, delay_ms: int = 0, group: str | None = None) -> str:
        """
        Args:
            delay_ms: 0 (default) to 900,000.
        """
        raise NotImplementedError("MessageQueue.send")

    def receive(self, limit: int = 1) -> list[Received[T]]:
        """`limit`: 1 (default) to 10."""
        raise NotImplementedError("MessageQueue.receive")

    def ack(self, receipt: str) -> bool:
        raise NotImplementedError("MessageQueue.ack")

    def nack(self, receipt: str, delay_ms: int = 0) -> bool:
        """`delay_ms`: 0 (default) to 900,000."""
        raise NotImplementedError("MessageQueue.nack")

    def extend(self, receipt: str, visibility_ms: int) -> bool:
        """`visibility_ms`: at least 1."""
        raise NotImplementedError("MessageQueue.extend")

    def counts(self) -> Counts:
        raise NotImplementedError("MessageQueue.counts")
