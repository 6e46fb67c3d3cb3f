from __future__ import annotations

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


class LongPollHub:
    def __init__(self, *, scheduler: Scheduler, retain: int, max_batch: int) -> None:
        """
        Args:
            retain: How many messages are kept: an integer >= 1.
            max_batch: An integer >= 1.
        """
        raise NotImplementedError("LongPollHub.__init__")

    def publish(self, body: str) -> int:
        """Returns the message's `seq`."""
        raise NotImplementedError("LongPollHub.publish")

    async def poll(self, client_id: str, cursor: int, timeout_ms: int) -> Batch:
        """
        `cursor` is the last `seq` the client has seen, or 0. Both numbers are integers
        >= 0.
        """
        raise NotImplementedError("LongPollHub.poll")

    def cancel(self, client_id: str) -> bool:
        """The client has closed its connection."""
        raise NotImplementedError("LongPollHub.cancel")

    @property
    def waiting(self) -> int:
        """How many polls are held."""
        raise NotImplementedError("LongPollHub.waiting")
