import asyncio
import copy
import unittest

from idempotency_keys import Idempotency, InFlightError, KeyReuseError, RetryableError, Versioned
from kata_kit import Json, VirtualScheduler


class MemoryStore:
    def __init__(self) -> None:
        self.rows: dict[str, Versioned] = {}
        self.writes = 0

    async def get(self, key: str) -> Versioned | None:
        await asyncio.sleep(0)
        return copy.deepcopy(self.rows.get(key))

    async def create(self, key: str, value: Json) -> int | None:
        return await self.update(key, value, None)

    async def update(self, key: str, value: Json, version: int | None) -> int | None:
        row = await self.get(key)
        if (row.version if row else None) != version:
            return None
        self.writes += 1
        self.rows[key] = Versioned(copy.deepcopy(value), self.writes)
        return self.writes

    async def remove(self, key: str, version: int) -> bool:
        row = await self.get(key)
        if row is None or row.version != version:
            return False
        del self.rows[key]
        return True


async def fail(error: Exception) -> Json:
    raise error


class IdempotencyKeysExamples(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        store = MemoryStore()
        self.clock = VirtualScheduler()
        self.a = Idempotency(store=store, clock=self.clock, ttl_ms=1_000, lock_ms=100)
        self.b = Idempotency(store=store, clock=self.clock, ttl_ms=1_000, lock_ms=100)
        self.charges = 0

    async def charge(self) -> Json:
        self.charges += 1
        return f"receipt {self.charges}"

    async def test_replays_the_first_result_and_only_for_the_same_request(self) -> None:
        self.assertEqual(await self.a.run("k", "pay $5", self.charge), "receipt 1")
        self.assertEqual(await self.b.run("k", "pay $5", self.charge), "receipt 1")
        with self.assertRaises(KeyReuseError):
            await self.b.run("k", "pay $9", self.charge)

    async def test_of_two_simultaneous_calls_one_does_the_work(self) -> None:
        calls = [server.run("k", "pay", self.charge) for server in (self.a, self.b)]
        await asyncio.gather(*calls, return_exceptions=True)
        self.assertEqual(self.charges, 1)

    async def test_a_retryable_error_frees_the_key_and_any_other_error_is_final(self) -> None:
        with self.assertRaises(RetryableError):
            await self.a.run("k", "pay", lambda: fail(RetryableError("busy")))
        with self.assertRaisesRegex(Exception, "declined"):
            await self.a.run("k", "pay", lambda: fail(Exception("declined")))
        with self.assertRaisesRegex(Exception, "declined"):
            await self.a.run("k", "pay", self.charge)

    async def test_an_old_claim_is_taken_over(self) -> None:
        stalled = asyncio.create_task(self.a.run("k", "pay", asyncio.Event().wait))
        await self.clock.advance(99)
        with self.assertRaises(InFlightError):
            await self.b.run("k", "pay", self.charge)
        await self.clock.advance(1)
        self.assertEqual(await self.b.run("k", "pay", self.charge), "receipt 1")
        stalled.cancel()


if __name__ == "__main__":
    unittest.main()
