"""The outbox is a table in order of commit. One relay at a time holds a lease on it, publishes from
its head, and deletes what the broker has confirmed. So a message is always in the outbox, at the
broker, or both.

Cost: two transactions per tick, and O(batch) rows however long the backlog is.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable
from dataclasses import asdict, dataclass
from typing import Any, Protocol, TypeVar, cast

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
    sequence = cast(int, tx.get("outbox-meta", "sequence") or 0)
    tx.put("outbox-meta", "sequence", sequence + 1)
    tx.put("outbox", f"{sequence:016}", asdict(message))


class OutboxRelay:
    def __init__(
        self, *, db: Db, broker: Broker, clock: Clock, owner: str, batch: int, lease_ms: int
    ) -> None:
        _require_int("batch", batch, 1, 10**9)
        _require_int("lease_ms", lease_ms, 1, 10**9)
        self._db = db
        self._broker = broker
        self._clock = clock
        self._owner = owner
        self._batch = batch
        self._lease_ms = lease_ms
        self._ticking = asyncio.Lock()

    async def tick(self) -> int:
        if self._ticking.locked():
            return 0
        async with self._ticking:
            entries = await self._db.transaction(self._claim)
            published = await self._publish(entries)
            await self._db.transaction(lambda tx: self._finish(tx, published))
            return len(published)

    def _claim(self, tx: Tx) -> list[Entry]:
        now_ms = self._clock.now()
        lease: Any = tx.get("outbox-meta", "lease")
        if lease and lease["owner"] != self._owner and now_ms < lease["until_ms"]:
            return []
        tx.put("outbox-meta", "lease", {"owner": self._owner, "until_ms": now_ms + self._lease_ms})
        return tx.scan("outbox", "", self._batch)

    async def _publish(self, entries: list[Entry]) -> list[Entry]:
        published = []
        failed_keys: set[str] = set()
        for entry in entries:
            message = Message(**cast(dict[str, Any], entry.row))
            if message.key in failed_keys:
                continue
            try:
                await self._broker.publish(message)
            except Exception:
                failed_keys.add(message.key)
            else:
                published.append(entry)
        return published

    def _finish(self, tx: Tx, published: list[Entry]) -> None:
        for entry in published:
            tx.delete("outbox", entry.key)
        lease: Any = tx.get("outbox-meta", "lease")
        if lease and lease["owner"] == self._owner:
            tx.delete("outbox-meta", "lease")


class Inbox:
    """A set of IDs, and a ring of `keep` slots that says which one to forget next."""

    def __init__(self, *, db: Db, consumer: str, keep: int) -> None:
        _require_int("keep", keep, 1, 10**9)
        self._db = db
        self._consumer = consumer
        self._keep = keep

    async def handle(self, message: Message, work: Callable[[Tx], None]) -> bool:
        seen_key = json.dumps([self._consumer, message.id])

        def once(tx: Tx) -> bool:
            if tx.get("inbox-seen", seen_key) is not None:
                return False
            work(tx)
            self._remember(tx, seen_key)
            return True

        return await self._db.transaction(once)

    def _remember(self, tx: Tx, seen_key: str) -> None:
        count = cast(int, tx.get("inbox-count", self._consumer) or 0)
        slot = json.dumps([self._consumer, count % self._keep])
        if count >= self._keep:
            tx.delete("inbox-seen", cast(str, tx.get("inbox-ring", slot)))
        tx.put("inbox-seen", seen_key, count)
        tx.put("inbox-ring", slot, seen_key)
        tx.put("inbox-count", self._consumer, count + 1)


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
