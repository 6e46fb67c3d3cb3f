import unittest

from kata_kit import VirtualClock
from staged_kv_store import StagedStore


class StagedKvStoreExamples(unittest.TestCase):
    def test_stores_replaces_and_deletes_a_value(self) -> None:
        store = StagedStore()
        store.set("a", "1")
        store.set("a", "2")
        self.assertEqual(store.get("a"), "2")
        self.assertIs(store.delete("a"), True)
        self.assertIsNone(store.get("a"))
        self.assertIs(store.delete("a"), False)

    def test_lists_keys_by_prefix_and_counts_values(self) -> None:
        store = StagedStore()
        store.set("user:2", "on")
        store.set("user:1", "off")
        store.set("job:1", "on")
        self.assertEqual(store.scan("user:"), [("user:1", "off"), ("user:2", "on")])
        self.assertEqual(store.size(), 3)
        self.assertEqual(store.count("on"), 2)

    def test_rolls_back_only_the_innermost_transaction(self) -> None:
        store = StagedStore()
        store.set("a", "0")
        store.begin()
        store.set("a", "1")
        store.begin()
        store.delete("a")
        self.assertIsNone(store.get("a"))
        self.assertIs(store.rollback(), True)
        self.assertIs(store.commit(), True)
        self.assertIs(store.rollback(), False)
        self.assertEqual(store.get("a"), "1")

    def test_expires_a_value_also_inside_a_transaction(self) -> None:
        clock = VirtualClock()
        store = StagedStore(clock)
        store.set_for("a", "old", 30)
        store.begin()
        store.set_for("a", "new", 10)
        clock.set(10)
        self.assertEqual(store.size(), 0)
        store.rollback()
        self.assertEqual(store.get("a"), "old")
        self.assertEqual(store.ttl("a"), 20)

    def test_dates_a_change_by_its_commit(self) -> None:
        clock = VirtualClock()
        store = StagedStore(clock)
        store.set("a", "1")
        clock.set(5)
        store.begin()
        store.set("a", "2")
        clock.set(7)
        self.assertEqual(store.get_at("a", 7), "1")
        store.commit()
        self.assertEqual(store.get_at("a", 6), "1")
        self.assertEqual(store.scan_at("", 7), [("a", "2")])

    def test_restores_a_value_with_the_time_it_had_left(self) -> None:
        clock = VirtualClock(100)
        store = StagedStore(clock)
        store.set_for("b", "x", 50)
        clock.set(120)
        saved = store.snapshot()
        clock.set(1_000)
        self.assertIs(store.restore(saved), True)
        self.assertEqual(store.ttl("b"), 30)
        self.assertIsNone(store.get_at("b", 150))


if __name__ == "__main__":
    unittest.main()
