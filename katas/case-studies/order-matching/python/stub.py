from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

Side = Literal["buy", "sell"]


@dataclass(frozen=True)
class Trade:
    # The ID of the order that was resting in the book.
    maker: str
    # The ID of the incoming order.
    taker: str
    price: int
    quantity: int


@dataclass(frozen=True)
class Outcome:
    trades: list[Trade]
    # The quantity that was traded.
    filled: int
    # The quantity that entered the book.
    resting: int


@dataclass(frozen=True)
class PriceLevel:
    price: int
    # The open quantity of all orders at this price.
    quantity: int
    orders: int


@dataclass(frozen=True)
class Quote:
    bid: PriceLevel | None
    ask: PriceLevel | None


class OrderBook:
    """Prices are in ticks and quantities in lots: integers, 1–10^9."""

    def limit(self, id: str, side: Side, price: int, quantity: int) -> Outcome:
        raise NotImplementedError("OrderBook.limit")

    def open(self, id: str) -> int:
        raise NotImplementedError("OrderBook.open")

    def cancel(self, id: str) -> int:
        raise NotImplementedError("OrderBook.cancel")

    def best(self) -> Quote:
        raise NotImplementedError("OrderBook.best")

    def depth(self, side: Side, count: int) -> list[PriceLevel]:
        """`count` is an integer, 0–10^9."""
        raise NotImplementedError("OrderBook.depth")

    def market(self, id: str, side: Side, quantity: int) -> Outcome:
        raise NotImplementedError("OrderBook.market")

    def immediate_or_cancel(
        self, id: str, side: Side, price: int, quantity: int
    ) -> Outcome:
        raise NotImplementedError("OrderBook.immediate_or_cancel")

    def fill_or_kill(self, id: str, side: Side, price: int, quantity: int) -> Outcome:
        raise NotImplementedError("OrderBook.fill_or_kill")
