"""A state per seat, the open holds by ID, and the sales by order. Every call first ends the holds
that are due, so nothing else has to think about time. All holds last equally long, so the oldest is
always the next to expire.

Cost: amortized O(1) per hold, plus its seats; `hold_together` and `counts` pass over all seats.
"""

from __future__ import annotations

import itertools
import math
from collections import Counter, OrderedDict
from collections.abc import Iterator, Sequence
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


_State = Literal["free", "held", "sold"]


@dataclass(frozen=True)
class _Booking:
    id: str
    buyer: str
    seats: tuple[Seat, ...]
    expires_at_ms: int


class SeatMap:
    def __init__(
        self, *, clock: Clock, rows: Sequence[int], hold_ms: int, max_per_buyer: int | None = None
    ) -> None:
        for length in rows:
            _require_int("a row's length", length, 1, 10_000)
        _require_int("hold_ms", hold_ms, 1, 10**12)
        if max_per_buyer is not None:
            _require_int("max_per_buyer", max_per_buyer, 1, 10**6)
        self._clock = clock
        self._hold_ms = hold_ms
        self._max_per_buyer = max_per_buyer or math.inf
        self._now_ms = 0
        self._ids = itertools.count(1)
        self._rows: list[list[_State]] = [["free"] * length for length in rows]
        self._open: OrderedDict[str, _Booking] = OrderedDict()
        self._sales: dict[str, tuple[_Booking, int]] = {}
        self._taken_by: Counter[str] = Counter()

    def hold(self, buyer: str, seats: Sequence[Seat]) -> Hold | None:
        _require_name("buyer", buyer)
        for seat in seats:
            self._require_seat(seat)
        if not seats or len(set(seats)) < len(seats):
            raise ValueError("a hold needs at least one seat, and none twice")
        self._catch_up()
        if any(self._rows[seat.row][seat.seat] != "free" for seat in seats):
            return None
        return self._take(buyer, sorted(seats, key=lambda seat: (seat.row, seat.seat)))

    def hold_together(self, buyer: str, count: int) -> Hold | None:
        _require_name("buyer", buyer)
        _require_int("count", count, 1, 10**6)
        self._catch_up()
        shortest = min(self._free_runs(at_least=count), default=None)
        if shortest is None:
            return None
        _, row, start = shortest
        return self._take(buyer, [Seat(row, start + i) for i in range(count)])

    def confirm(self, hold_id: str, order_id: str) -> Sale | None:
        _require_name("order_id", order_id)
        self._catch_up()
        if order_id not in self._sales:
            if hold_id not in self._open:
                return None
            booking = self._open.pop(hold_id)
            self._mark(booking, "sold")
            self._sales[order_id] = booking, self._now_ms
        booking, sold_at_ms = self._sales[order_id]
        if booking.id != hold_id:
            return None
        return Sale(order_id, booking.buyer, list(booking.seats), sold_at_ms)

    def release(self, hold_id: str) -> bool:
        self._catch_up()
        if hold_id not in self._open:
            return False
        self._give_back(self._open.pop(hold_id))
        return True

    def state(self, seat: Seat) -> Literal["free", "held", "sold"]:
        self._require_seat(seat)
        self._catch_up()
        return self._rows[seat.row][seat.seat]

    def counts(self) -> Counts:
        self._catch_up()
        states = Counter(itertools.chain.from_iterable(self._rows))
        return Counts(states["free"], states["held"], states["sold"])

    def _catch_up(self) -> None:
        self._now_ms = max(self._now_ms, self._clock.now())
        while self._open and next(iter(self._open.values())).expires_at_ms <= self._now_ms:
            _, booking = self._open.popitem(last=False)
            self._give_back(booking)

    def _take(self, buyer: str, seats: list[Seat]) -> Hold | None:
        if self._taken_by[buyer] + len(seats) > self._max_per_buyer:
            return None
        self._taken_by[buyer] += len(seats)
        booking = _Booking(str(next(self._ids)), buyer, tuple(seats), self._now_ms + self._hold_ms)
        self._open[booking.id] = booking
        self._mark(booking, "held")
        return Hold(booking.id, seats, booking.expires_at_ms)

    def _give_back(self, booking: _Booking) -> None:
        self._mark(booking, "free")
        self._taken_by[booking.buyer] -= len(booking.seats)
        if self._taken_by[booking.buyer] == 0:
            del self._taken_by[booking.buyer]

    def _mark(self, booking: _Booking, state: _State) -> None:
        for seat in booking.seats:
            self._rows[seat.row][seat.seat] = state

    def _free_runs(self, at_least: int) -> Iterator[tuple[int, int, int]]:
        """The length, the row and the first seat of each run."""
        for row, states in enumerate(self._rows):
            start = 0
            for state, run in itertools.groupby(states):
                length = len(list(run))
                if state == "free" and length >= at_least:
                    yield length, row, start
                start += length

    def _require_seat(self, seat: Seat) -> None:
        _require_int("row", seat.row, 0, len(self._rows) - 1)
        _require_int("seat", seat.seat, 0, len(self._rows[seat.row]) - 1)


def _require_name(name: str, value: str) -> None:
    if not value:
        raise ValueError(f"{name} must not be empty")


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
