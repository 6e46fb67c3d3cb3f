"""A message waits for time to pass (delayed or in flight), for a consumer (ready), or for room in
the dead-letter queue. Each case has a heap of IDs, and every call first moves what is due. A group
is a deque, and only its first message can join the ready ones.

Cost: amortized O(log n) per message moved.
"""

from __future__ import annotations

import heapq
import itertools
import math
from collections import defaultdict, deque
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


_MAX_DELAY_MS = 900_000


@dataclass
class _Message(Generic[T]):
    id: int
    body: T
    group: str | None
    receives: int = 0

    @property
    def receipt(self) -> str:
        return f"{self.id}:{self.receives}"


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
        _require_int("visibility_ms", visibility_ms, 1)
        if max_size != math.inf:
            _require_int("max_size", max_size, 1)
        if max_receives != math.inf:
            _require_int("max_receives", max_receives, 1)
            if dead_letter is None:
                raise ValueError("a finite max_receives needs a dead_letter")
        self._clock = clock
        self._visibility_ms = visibility_ms
        self._max_receives = max_receives
        self._dead_letter = dead_letter
        self._max_size = max_size
        self._now_ms = 0
        self._ids = itertools.count(1)
        self._messages: dict[int, _Message[T]] = {}
        self._in_flight: dict[str, _Message[T]] = {}
        self._groups: defaultdict[str, deque[int]] = defaultdict(deque)
        # heapq cannot remove an entry, so a timer counts only while `_due_ms` agrees with it.
        self._due_ms: dict[int, int] = {}
        self._timers: list[tuple[int, int]] = []
        self._ready: list[int] = []
        self._dead: list[tuple[int, int]] = []

    def send(self, body: T, *, delay_ms: int = 0, group: str | None = None) -> str:
        _require_int("delay_ms", delay_ms, 0, _MAX_DELAY_MS)
        if group == "":
            raise ValueError("group must not be empty")
        self._move_due()
        if len(self._messages) >= self._max_size:
            raise QueueFullError(f"the queue holds {len(self._messages)} messages")
        message = _Message(next(self._ids), body, group)
        self._messages[message.id] = message
        if group is not None:
            self._groups[group].append(message.id)
        self._schedule(message, delay_ms)
        return str(message.id)

    def receive(self, limit: int = 1) -> list[Received[T]]:
        _require_int("limit", limit, 1, 10)
        self._move_due()
        batch: list[Received[T]] = []
        while self._ready and len(batch) < limit:
            message = self._messages[heapq.heappop(self._ready)]
            message.receives += 1
            receipt = message.receipt
            self._in_flight[receipt] = message
            self._schedule(message, self._visibility_ms)
            batch.append(
                Received(str(message.id), receipt, message.body, message.receives, message.group)
            )
        return batch

    def ack(self, receipt: str) -> bool:
        self._move_due()
        if receipt not in self._in_flight:
            return False
        self._remove(self._in_flight.pop(receipt))
        return True

    def nack(self, receipt: str, delay_ms: int = 0) -> bool:
        _require_int("delay_ms", delay_ms, 0, _MAX_DELAY_MS)
        self._move_due()
        if receipt not in self._in_flight:
            return False
        message = self._in_flight.pop(receipt)
        self._schedule(message, delay_ms if message.receives < self._max_receives else 0)
        self._move_due()
        return True

    def extend(self, receipt: str, visibility_ms: int) -> bool:
        _require_int("visibility_ms", visibility_ms, 1)
        self._move_due()
        if receipt not in self._in_flight:
            return False
        self._schedule(self._in_flight[receipt], visibility_ms)
        return True

    def counts(self) -> Counts:
        self._move_due()
        in_flight = len(self._in_flight)
        delayed = len(self._due_ms) - in_flight + len(self._dead)
        return Counts(len(self._messages) - delayed - in_flight, delayed, in_flight)

    def _schedule(self, message: _Message[T], after_ms: int) -> None:
        due_ms = self._due_ms[message.id] = self._now_ms + after_ms
        heapq.heappush(self._timers, (due_ms, message.id))

    def _move_due(self) -> None:
        self._now_ms = max(self._now_ms, self._clock.now())
        while self._timers and self._timers[0][0] <= self._now_ms:
            due_ms, id = heapq.heappop(self._timers)
            if self._due_ms.get(id) != due_ms:
                continue
            del self._due_ms[id]
            message = self._messages[id]
            self._in_flight.pop(message.receipt, None)
            if message.receives >= self._max_receives:
                heapq.heappush(self._dead, (due_ms, id))
            elif message.group is None or self._groups[message.group][0] == id:
                heapq.heappush(self._ready, id)
        self._move_dead_letters()

    def _move_dead_letters(self) -> None:
        while self._dead and self._dead_letter is not None:
            message = self._messages[self._dead[0][1]]
            try:
                self._dead_letter.send(message.body, group=message.group)
            except QueueFullError:
                return
            heapq.heappop(self._dead)
            self._remove(message)

    def _remove(self, message: _Message[T]) -> None:
        """Deletes a message for good, and unblocks the next in its group."""
        del self._messages[message.id]
        self._due_ms.pop(message.id, None)
        if message.group is None:
            return
        group = self._groups[message.group]
        group.popleft()
        if not group:
            del self._groups[message.group]
        elif group[0] not in self._due_ms:
            heapq.heappush(self._ready, group[0])


def _require_int(name: str, value: float, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
