import asyncio
import copy
import json
import unittest
from collections import defaultdict
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TypeVar

from kata_kit import Json, VirtualScheduler
from outbox_relay import Entry, Inbox, Message, OutboxRelay, Tx, enqueue

T = TypeVar("T")


class MemoryDb:
    """Never fails, and never rolls back, so it can be its own transaction."""

    def __init__(self) -> None:
        self.tables: defaultdict[str, dict[str, Json]] = defaultdict(dict)

    async def transaction(self, body: Callable[[Tx], T]) -> T:
        return body(self)

    def get(self, table: str, key: str) -> Json:
        return copy.deepcopy(self.tables[table].get(key))

    def put(self, table: str, key: str, row: Json) -> None:
        self.tables[table][key] = json.loads(json.dumps(row))

    def delete(self, table: str, key: str) -> None:
        self.tables[table].pop(key, None)

    def scan(self, table: str, start: str, limit: int) -> list[Entry]:
        keys = sorted(key for key in self.tables[table] if key >= start)
        return [Entry(key, self.get(table, key)) for key in keys[:limit]]


@dataclass
class FakeBroker:
    refuses: str | None = None
    stalls: bool = False
    sent: list[str] = field(default_factory=list)

    async def publish(self, message: Message) -> None:
        self.sent.append(message.id)
        if message.id == self.refuses:
            raise ConnectionError("down")
        if self.stalls:
            await asyncio.Event().wait()


def message(id: str) -> Message:
    return Message(id, key=id[0], body=None)


class OutboxRelayExamples(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.db = MemoryDb()
        self.clock = VirtualScheduler()

    def relay(self, owner: str, broker: FakeBroker) -> OutboxRelay:
        return OutboxRelay(
            db=self.db, broker=broker, clock=self.clock, owner=owner, batch=10, lease_ms=100
        )

    async def test_publishes_in_order_of_enqueueing_and_only_once(self) -> None:
        for id in ["a9", "a1"]:
            enqueue(self.db, message(id))
        broker = FakeBroker()
        relay = self.relay("one", broker)
        self.assertEqual([await relay.tick(), await relay.tick()], [2, 0])
        self.assertEqual(broker.sent, ["a9", "a1"])

    async def test_a_failure_holds_back_its_key_only(self) -> None:
        for id in ["a1", "b1", "a2"]:
            enqueue(self.db, message(id))
        broker = FakeBroker(refuses="a1")
        await self.relay("one", broker).tick()
        self.assertEqual(sorted(broker.sent), ["a1", "b1"])

    async def test_another_relay_takes_over_when_the_lease_has_run_out(self) -> None:
        enqueue(self.db, message("a1"))
        stalled = asyncio.create_task(self.relay("one", FakeBroker(stalls=True)).tick())
        await self.clock.advance(0)
        two = self.relay("two", FakeBroker())
        self.assertEqual(await two.tick(), 0)
        await self.clock.advance(100)
        self.assertEqual(await two.tick(), 1)
        stalled.cancel()

    async def test_the_inbox_skips_a_duplicate(self) -> None:
        inbox = Inbox(db=self.db, consumer="shipping", keep=10)
        self.assertIs(await inbox.handle(message("a1"), lambda tx: None), True)
        self.assertIs(await inbox.handle(message("a1"), lambda tx: None), False)


if __name__ == "__main__":
    unittest.main()
