"""The hub is a log, and every answer is a read of that log after a cursor. Holding a poll only
delays the read, so it makes no difference whether a client was connected when a message came.

Cost: O(1) per call, plus the messages delivered.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol


class Scheduler(Protocol):
    def now(self) -> int: ...

    def after(self, delay_ms: int, callback: Callable[[], None]) -> Callable[[], None]:
        """Calls back once, `delay_ms` from now. The returned function cancels that."""
        ...


@dataclass(frozen=True)
class Message:
    seq: int
    body: str


@dataclass(frozen=True)
class Batch:
    messages: list[Message]
    # What the client sends with its next poll.
    cursor: int
    # The messages do not continue from the client's cursor.
    reset: bool


@dataclass(frozen=True)
class _HeldPoll:
    cursor: int
    answer: asyncio.Future[Batch]
    cancel_timer: Callable[[], None]


class LongPollHub:
    def __init__(self, *, scheduler: Scheduler, retain: int, max_batch: int) -> None:
        _require_int("retain", retain, 1)
        _require_int("max_batch", max_batch, 1)
        self._scheduler = scheduler
        self._retain = retain
        self._max_batch = max_batch
        self._latest = 0
        # By seq. A deque would take O(n) to reach its middle.
        self._messages: dict[int, Message] = {}
        self._held: dict[str, _HeldPoll] = {}

    def publish(self, body: str) -> int:
        self._latest += 1
        self._messages[self._latest] = Message(self._latest, body)
        self._messages.pop(self._latest - self._retain, None)
        for client_id in list(self._held):
            self._answer(client_id)
        return self._latest

    async def poll(self, client_id: str, cursor: int, timeout_ms: int) -> Batch:
        if not client_id:
            raise ValueError("client_id must not be empty")
        _require_int("cursor", cursor, 0)
        _require_int("timeout_ms", timeout_ms, 0)
        self._answer(client_id)
        if cursor != self._latest or timeout_ms == 0:
            return self._read(cursor)
        answer: asyncio.Future[Batch] = asyncio.get_running_loop().create_future()
        cancel_timer = self._scheduler.after(timeout_ms, lambda: self._answer(client_id))
        self._held[client_id] = _HeldPoll(cursor, answer, cancel_timer)
        return await answer

    def cancel(self, client_id: str) -> bool:
        was_held = client_id in self._held
        self._answer(client_id)
        return was_held

    @property
    def waiting(self) -> int:
        return len(self._held)

    def _answer(self, client_id: str) -> None:
        """The only way out for a held poll. The batch is empty unless a message just came."""
        poll = self._held.pop(client_id, None)
        if poll is None:
            return
        poll.cancel_timer()
        if not poll.answer.cancelled():
            poll.answer.set_result(self._read(poll.cursor))

    def _read(self, cursor: int) -> Batch:
        dropped = self._latest - len(self._messages)
        reset = not dropped <= cursor <= self._latest
        after = dropped if reset else cursor
        last = min(after + self._max_batch, self._latest)
        return Batch([self._messages[seq] for seq in range(after + 1, last + 1)], last, reset)


def _require_int(name: str, value: int, low: int) -> None:
    if not isinstance(value, int) or value < low:
        raise ValueError(f"{name} must be an integer >= {low}, got {value!r}")
