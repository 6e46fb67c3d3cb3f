import math
import unittest

from kata_kit import VirtualClock
from ttl_cache import TtlCache


class TtlCacheExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.cache: TtlCache[str, int] = TtlCache(clock=self.clock, ttl_ms=100, capacity=2)

    def test_keeps_an_entry_until_its_deadline(self) -> None:
        self.cache.set("a", 1)
        self.clock.set(99)
        self.assertEqual(self.cache.get("a"), 1)
        self.assertEqual(self.cache.ttl("a"), 1)
        self.clock.set(100)
        self.assertIsNone(self.cache.get("a"))

    def test_restarts_the_ttl_when_a_key_is_set_again(self) -> None:
        self.cache.set("a", 1)
        self.clock.set(60)
        self.cache.set("a", 2)
        self.clock.set(150)
        self.assertEqual(self.cache.get("a"), 2)

    def test_counts_only_live_entries(self) -> None:
        self.cache.set("a", 1, ttl_ms=10)
        self.cache.set("b", 2, ttl_ms=math.inf)
        self.clock.set(10)
        self.assertEqual(self.cache.size, 1)

    def test_evicts_the_entry_that_would_expire_first(self) -> None:
        self.cache.set("a", 1, ttl_ms=200)
        self.cache.set("b", 2, ttl_ms=50)
        self.cache.set("c", 3, ttl_ms=10)
        self.assertEqual([key for key in "abc" if self.cache.has(key)], ["a", "c"])

    def test_refuses_a_ttl_of_0(self) -> None:
        with self.assertRaises(ValueError):
            self.cache.set("a", 1, ttl_ms=0)


if __name__ == "__main__":
    unittest.main()
