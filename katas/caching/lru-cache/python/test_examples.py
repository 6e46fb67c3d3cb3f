import unittest

from lru_cache import LruCache


class LruCacheExamples(unittest.TestCase):
    def test_returns_what_was_set(self) -> None:
        cache = LruCache[str, int](capacity=2)
        cache.set("a", 1)
        self.assertEqual(cache.get("a"), 1)
        self.assertIsNone(cache.get("b"))

    def test_evicts_the_oldest_entry_when_it_is_full(self) -> None:
        cache = LruCache[str, int](capacity=2)
        cache.set("a", 1)
        cache.set("b", 2)
        cache.set("c", 3)
        self.assertEqual(cache.keys(), ["b", "c"])

    def test_counts_get_as_a_use_but_not_peek(self) -> None:
        cache = LruCache[str, int](capacity=2)
        cache.set("a", 1)
        cache.set("b", 2)
        cache.get("a")
        cache.peek("b")
        self.assertEqual(cache.keys(), ["b", "a"])

    def test_reports_evictions_but_not_replacements_or_deletes(self) -> None:
        evicted: list[tuple[str, int]] = []
        cache = LruCache[str, int](capacity=1, on_evict=lambda k, v: evicted.append((k, v)))
        cache.set("a", 1)
        cache.set("a", 2)
        cache.set("b", 3)
        cache.delete("b")
        self.assertEqual(evicted, [("a", 2)])

    def test_refuses_a_capacity_of_0(self) -> None:
        with self.assertRaises(ValueError):
            LruCache(capacity=0)


if __name__ == "__main__":
    unittest.main()
