from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Seat:
    """Both count from 0."""

    row: int
    seat: int


@dataclass(frozen=True)
class Hold:
    id: str
    seats: list[Seat]
    expires_at_ms: int


@dataclass(frozen=True)
class Sale:
    order_id: str
    buyer: str
    seats: list[Seat]
    sold_at_ms: int


@dataclass(frozen=True)
class Counts:
    free: int
    held: int
    sold: int


class SeatMap:
    def __init__(
        self,
        *,
        clock: Clock,
        rows: Sequence[int],
        hold_ms: int,
        max_per_buyer: int | None = None,
    ) -> None:
        """
        Args:
            rows: The number of seats in each row: an integer, 1–10,000.
            hold_ms: An integer, 1–10^12.
            max_per_buyer: An integer, 1–10^6. No limit if left out.
        """
        raise NotImplementedError("SeatMap.__init__")

    def hold(self, buyer: str, seats: Sequence[Seat]) -> Hold | None:
        raise NotImplementedError("SeatMap.hold")

    def hold_together(self, buyer: str, count: int) -> Hold | None:
        """`count` is an integer, 1–10^6."""
        raise NotImplementedError("SeatMap.hold_together")

    def confirm(self, hold_id: str, order_id: str) -> Sale | None:
        """`order_id` is the shop's name for one payment."""
        raise NotImplementedError("SeatMap.confirm")

    def release(self, hold_id: str) -> bool:
        raise NotImplementedError("SeatMap.release")

    def state(self, seat: Seat) -> Literal["free", "held", "sold"]:
        raise NotImplementedError("SeatMap.state")

    def counts(self) -> Counts:
        raise NotImplementedError("SeatMap.counts")
