import asyncio
import unittest

from kata_kit import VirtualScheduler
from long_polling import Batch, LongPollHub, Message


class LongPollingExamples(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.scheduler = VirtualScheduler()
        self.hub = LongPollHub(scheduler=self.scheduler, retain=3, max_batch=2)

    async def test_pages_through_what_was_published(self) -> None:
        for body in "abc":
            self.hub.publish(body)
        first = await self.hub.poll("ana", 0, 1_000)
        self.assertEqual((first.cursor, first.reset), (2, False))
        second = await self.hub.poll("ana", 2, 1_000)
        self.assertEqual(second.messages, [Message(3, "c")])

    async def test_holds_a_poll_until_the_next_message(self) -> None:
        self.hub.publish("a")
        held = asyncio.create_task(self.hub.poll("ana", 1, 1_000))
        await self.scheduler.advance(400)
        self.assertEqual(self.hub.waiting, 1)
        self.hub.publish("b")
        self.assertEqual(await held, Batch([Message(2, "b")], cursor=2, reset=False))
        self.assertEqual((self.hub.waiting, self.scheduler.pending), (0, 0))

    async def test_keeps_the_cursor_when_the_time_is_up(self) -> None:
        self.hub.publish("a")
        held = asyncio.create_task(self.hub.poll("ana", 1, 1_000))
        await self.scheduler.advance(1_000)
        self.assertEqual(await held, Batch([], cursor=1, reset=False))

    async def test_tells_a_client_that_it_has_missed_messages(self) -> None:
        for body in "abcde":
            self.hub.publish(body)
        batch = await self.hub.poll("ana", 1, 1_000)
        self.assertEqual((batch.cursor, batch.reset), (4, True))

    async def test_holds_one_poll_per_client(self) -> None:
        first = asyncio.create_task(self.hub.poll("ana", 0, 1_000))
        second = asyncio.create_task(self.hub.poll("ana", 0, 1_000))
        self.assertEqual((await first).messages, [])
        self.assertEqual([self.hub.cancel("ana"), self.hub.cancel("ana")], [True, False])
        self.assertEqual((await second).messages, [])


if __name__ == "__main__":
    unittest.main()
