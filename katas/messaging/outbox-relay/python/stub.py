from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol, TypeVar

from kata_kit import Json

T = TypeVar("T")


@dataclass(frozen=True)
class Entry:
    key: str
    row: Json


class Tx(Protocol):
    """
    Rows are JSON data, not dataclasses, and are copied in and out. A missing row reads
    as `None`. Your tables are those whose names begin with "outbox" or "inbox".
    """

    def get(self, table: str, key: str) -> Json: ...

    def put(self, table: str, key: str, row: Json) -> None: ...

    def delete(self, table: str, key: str) -> None: ...

    def scan(self, table: str, start: str, limit: int) -> list[Entry]:
        """Up to `limit` rows with keys >= `start`, in the order of `<` on strings."""
        ...


@dataclass(frozen=True)
class Message:
    """No ID is enqueued twice."""

    id: str
    key: str
    body: Json


class Db(Protocol):
    async def transaction(self, body: Callable[[Tx], T]) -> T:
        """
        Runs the synchronous `body` at most once, in isolation. If it raises, nothing is
        written and the exception passes on. The call can also raise for other reasons,
        before or after the commit.
        """
        ...


class Broker(Protocol):
    async def publish(self, message: Message) -> None:
        """Can raise before or after the message was accepted."""
        ...


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms; the same for all relays, and never decreases."""
        ...


def enqueue(tx: Tx, message: Message) -> None:
    raise NotImplementedError("enqueue")


class OutboxRelay:
    def __init__(
        self,
        *,
        db: Db,
        broker: Broker,
        clock: Clock,
        owner: str,
        batch: int,
        lease_ms: int,
    ) -> None:
        """
        Args:
            owner: No other relay has or had this name.
            batch: An integer, 1 to 10^9.
            lease_ms: An integer, 1 to 10^9.
        """
        raise NotImplementedError("OutboxRelay.__init__")

    async def tick(self) -> int:
        raise NotImplementedError("OutboxRelay.tick")


class Inbox:
    def __init__(self, *, db: Db, consumer: str, keep: int) -> None:
        """
        Args:
            keep: An integer, 1 to 10^9; the same for all inboxes of a consumer.
        """
        raise NotImplementedError("Inbox.__init__")

    async def handle(self, message: Message, work: Callable[[Tx], None]) -> bool:
        raise NotImplementedError("Inbox.handle")
