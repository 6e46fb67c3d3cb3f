import asyncio
import unittest

from distributed_rate_limiter import DistributedRateLimiter
from kata_kit import VirtualClock


class MemoryStore:
    """Ignores TTLs, since no time passes in these tests."""

    def __init__(self, *, is_down: bool = False) -> None:
        self.counters: dict[str, int] = {}
        self.is_down = is_down

    async def get(self, key: str) -> int | None:
        await self._travel()
        return self.counters.get(key)

    async def set(self, key: str, value: int, ttl_ms: int) -> None:
        await self._travel()
        self.counters[key] = value

    async def incr_by(self, key: str, amount: int, ttl_ms: int) -> int:
        await self._travel()
        self.counters[key] = self.counters.get(key, 0) + amount
        return self.counters[key]

    async def compare_and_set(
        self, key: str, expected: int | None, value: int, ttl_ms: int
    ) -> bool:
        await self._travel()
        if self.counters.get(key) != expected:
            return False
        self.counters[key] = value
        return True

    async def _travel(self) -> None:
        await asyncio.sleep(0)  # Lets other nodes run.
        if self.is_down:
            raise ConnectionError("down")


def node(store: MemoryStore) -> DistributedRateLimiter:
    return DistributedRateLimiter(
        store=store, clock=VirtualClock(200), limit=5, window_ms=1_000, on_store_error="allow"
    )


class DistributedRateLimiterExamples(unittest.IsolatedAsyncioTestCase):
    async def test_shares_one_limit_between_nodes(self) -> None:
        store = MemoryStore()
        first = await node(store).try_acquire("a", 5)
        second = await node(store).try_acquire("a")
        self.assertEqual((first.allowed, first.remaining), (True, 0))
        self.assertEqual((second.allowed, second.retry_after_ms), (False, 800))

    async def test_does_not_charge_a_denied_request(self) -> None:
        limiter = node(MemoryStore())
        await limiter.try_acquire("a", 3)
        denied = await limiter.try_acquire("a", 4)
        self.assertEqual((denied.allowed, denied.remaining), (False, 2))
        self.assertIs((await limiter.try_acquire("a", 2)).allowed, True)

    async def test_stays_within_the_limit_when_nodes_race(self) -> None:
        store = MemoryStore()
        first, second = await asyncio.gather(
            node(store).try_acquire("a", 3), node(store).try_acquire("a", 3)
        )
        self.assertFalse(first.allowed and second.allowed)

    async def test_follows_on_store_error_when_the_store_is_down(self) -> None:
        decision = await node(MemoryStore(is_down=True)).try_acquire("a")
        self.assertEqual((decision.allowed, decision.degraded), (True, True))


if __name__ == "__main__":
    unittest.main()
