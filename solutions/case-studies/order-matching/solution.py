"""Each side has a sorted list of prices, and each price an OrderedDict of orders: a queue that any
order can leave without a search. A dict finds an order's queue by its ID.

Cost: O(1) per trade, new order or cancel, plus a binary search and a shift when a price appears or
disappears. `fill_or_kill` first adds up the offers, price by price.
"""

from __future__ import annotations

import bisect
import itertools
from collections import OrderedDict
from collections.abc import Iterator
from dataclasses import dataclass, field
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


_MOST = 10**9
_OPPOSITE: dict[Side, Side] = {"buy": "sell", "sell": "buy"}


@dataclass
class _Queue:
    side: Side
    price: int
    total: int = 0
    # The open quantities by ID, oldest first.
    orders: OrderedDict[str, int] = field(default_factory=OrderedDict)

    def rank(self) -> int:
        return _rank(self.side, self.price)


def _rank(side: Side, price: int) -> int:
    """Higher is better, on either side."""
    return price if side == "buy" else -price


class OrderBook:
    def __init__(self) -> None:
        # The best price is last, where a list is cheapest to change.
        self._sides: dict[Side, list[_Queue]] = {"buy": [], "sell": []}
        self._queue_of: dict[str, _Queue] = {}

    def limit(self, id: str, side: Side, price: int, quantity: int) -> Outcome:
        outcome = self.immediate_or_cancel(id, side, price, quantity)
        resting = quantity - outcome.filled
        if resting:
            queue = self._queue_of[id] = self._queue_at(side, price)
            queue.orders[id] = resting
            queue.total += resting
        return Outcome(outcome.trades, outcome.filled, resting)

    def open(self, id: str) -> int:
        return self._queue_of[id].orders[id] if id in self._queue_of else 0

    def cancel(self, id: str) -> int:
        quantity = self.open(id)
        if quantity:
            self._reduce(id, quantity)
        return quantity

    def best(self) -> Quote:
        bids, asks = self.depth("buy", 1), self.depth("sell", 1)
        return Quote(bid=bids[0] if bids else None, ask=asks[0] if asks else None)

    def depth(self, side: Side, count: int) -> list[PriceLevel]:
        _require_int("count", count, 0, _MOST)
        queues = itertools.islice(reversed(self._sides[side]), count)
        return [PriceLevel(queue.price, queue.total, len(queue.orders)) for queue in queues]

    def market(self, id: str, side: Side, quantity: int) -> Outcome:
        return self.immediate_or_cancel(id, side, _MOST if side == "buy" else 1, quantity)

    def immediate_or_cancel(self, id: str, side: Side, price: int, quantity: int) -> Outcome:
        self._require_new_order(id, price, quantity)
        trades = []
        filled = 0
        while filled < quantity and (queue := next(self._offers(side, price), None)):
            maker, offered = next(iter(queue.orders.items()))
            traded = min(offered, quantity - filled)
            trades.append(Trade(maker, id, queue.price, traded))
            self._reduce(maker, traded)
            filled += traded
        return Outcome(trades, filled, resting=0)

    def fill_or_kill(self, id: str, side: Side, price: int, quantity: int) -> Outcome:
        self._require_new_order(id, price, quantity)
        if sum(queue.total for queue in self._offers(side, price)) < quantity:
            return Outcome([], filled=0, resting=0)
        return self.immediate_or_cancel(id, side, price, quantity)

    def _offers(self, side: Side, price: int) -> Iterator[_Queue]:
        """The queues of the other side that are within a taker's limit, best first."""
        for queue in reversed(self._sides[_OPPOSITE[side]]):
            if queue.rank() < _rank(queue.side, price):
                return
            yield queue

    def _queue_at(self, side: Side, price: int) -> _Queue:
        queues = self._sides[side]
        index = bisect.bisect_left(queues, _rank(side, price), key=_Queue.rank)
        if index == len(queues) or queues[index].price != price:
            queues.insert(index, _Queue(side, price))
        return queues[index]

    def _reduce(self, id: str, quantity: int) -> None:
        """Trades and cancellations both come here, so the totals cannot drift."""
        queue = self._queue_of[id]
        queue.orders[id] -= quantity
        queue.total -= quantity
        if queue.orders[id] == 0:
            del queue.orders[id], self._queue_of[id]
        if not queue.orders:
            queues = self._sides[queue.side]
            del queues[bisect.bisect_left(queues, queue.rank(), key=_Queue.rank)]

    def _require_new_order(self, id: str, price: int, quantity: int) -> None:
        _require_int("price", price, 1, _MOST)
        _require_int("quantity", quantity, 1, _MOST)
        if not id or id in self._queue_of:
            raise ValueError(f"the ID {id!r} is empty or in use")


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
