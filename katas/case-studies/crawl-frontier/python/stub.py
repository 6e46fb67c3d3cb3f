from __future__ import annotations

from typing import Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^14. It never steps back."""
        ...


class Frontier:
    def __init__(self, *, clock: Clock, delay_ms: int) -> None:
        """
        Args:
            delay_ms: The rest that a host gets after each fetch: an integer, 0–10^10.
        """
        raise NotImplementedError("Frontier.__init__")

    def add(self, url: str, priority: int) -> bool:
        """`priority` is an integer, 0–9. Higher goes first."""
        raise NotImplementedError("Frontier.add")

    def next(self) -> str | None:
        raise NotImplementedError("Frontier.next")

    def done(self, url: str, asked_ms: int = 0) -> bool:
        """
        `asked_ms` is a rest that the host asked for, as with Retry-After: an integer,
        0–10^10.
        """
        raise NotImplementedError("Frontier.done")

    def next_at(self) -> int | None:
        raise NotImplementedError("Frontier.next_at")
