import asyncio
import unittest

from cache_aside import CacheAside
from kata_kit import VirtualScheduler


class CacheAsideExamples(unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self) -> None:
        self.clock = VirtualScheduler()
        self.loads: list[asyncio.Future[str]] = []
        self.cache: CacheAside[str] = CacheAside(
            clock=self.clock, load=self.load, ttl_ms=100, stale_ms=50
        )

    async def load(self, key: str) -> str:
        """Waits until the test gives it a result."""
        self.loads.append(asyncio.get_running_loop().create_future())
        return await self.loads[-1]

    async def start_get(self) -> asyncio.Task[str | None]:
        task = asyncio.create_task(self.cache.get("a"))
        await self.clock.advance(0)
        if task.done():
            task.result()  # Shows an exception right away.
        return task

    async def test_loads_a_value_once_then_serves_it_from_the_cache(self) -> None:
        first = await self.start_get()
        self.loads[0].set_result("v1")
        self.assertEqual(await first, "v1")
        second = await self.start_get()
        self.assertEqual(len(self.loads), 1)
        self.assertEqual(await second, "v1")

    async def test_lets_concurrent_gets_share_one_load(self) -> None:
        gets = [await self.start_get() for _ in range(3)]
        self.assertEqual(len(self.loads), 1)
        self.loads[0].set_result("v1")
        self.assertEqual(await asyncio.gather(*gets), ["v1", "v1", "v1"])

    async def test_loads_again_after_a_failure(self) -> None:
        first = await self.start_get()
        self.loads[0].set_exception(ConnectionError("down"))
        with self.assertRaises(ConnectionError):
            await first
        await self.start_get()
        self.assertEqual(len(self.loads), 2)

    async def test_serves_a_stale_value_while_it_refreshes(self) -> None:
        await self.start_get()
        self.loads[0].set_result("v1")
        await self.clock.advance(100)
        stale = await self.start_get()
        self.loads[1].set_result("v2")
        self.assertEqual(await stale, "v1")
        await self.clock.advance(0)
        self.assertEqual(self.cache.peek("a"), "v2")

    async def test_does_not_cache_a_load_that_began_before_invalidate(self) -> None:
        first = await self.start_get()
        self.cache.invalidate("a")
        self.loads[0].set_result("old")
        self.assertEqual(await first, "old")
        self.assertIsNone(self.cache.peek("a"))


if __name__ == "__main__":
    unittest.main()
