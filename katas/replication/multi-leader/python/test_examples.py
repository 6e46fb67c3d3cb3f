import json
import unittest

from kata_kit import VirtualClock
from multi_leader import MultiLeaderNode


def node_at(id: str, now_ms: int) -> MultiLeaderNode:
    return MultiLeaderNode(id=id, clock=VirtualClock(now_ms))


def ship(sender: MultiLeaderNode, receiver: MultiLeaderNode) -> None:
    receiver.apply(json.loads(json.dumps(sender.changes_since().changes)))


class MultiLeaderExamples(unittest.TestCase):
    def test_works_as_a_map_on_one_node(self) -> None:
        a = node_at("a", 100)
        a.put("x", "1")
        a.put("x", "2")
        self.assertEqual((a.get("x"), a.values("x")), ("2", ["2"]))
        a.delete("x")
        self.assertEqual((a.get("x"), a.values("x")), (None, []))

    def test_keeps_conflicting_writes_and_lets_the_later_one_win(self) -> None:
        a, b = node_at("a", 100), node_at("b", 105)
        a.put("x", "1")
        b.put("x", "2")
        ship(a, b)
        ship(b, a)
        for node in (a, b):
            self.assertEqual((node.get("x"), node.values("x")), ("2", ["1", "2"]))

    def test_replaces_what_a_write_has_seen_even_with_a_slow_clock(self) -> None:
        a, b = node_at("a", 100), node_at("b", 5)
        a.put("x", "old")
        ship(a, b)
        b.put("x", "new")
        ship(b, a)
        self.assertEqual((a.get("x"), a.values("x")), ("new", ["new"]))

    def test_does_not_let_an_old_batch_revive_a_deleted_key(self) -> None:
        a, b = node_at("a", 100), node_at("b", 105)
        a.put("x", "1")
        ship(a, b)
        b.delete("x")
        ship(a, b)
        self.assertEqual(b.values("x"), [])

    def test_passes_on_what_is_new_since_a_cursor_and_nothing_else(self) -> None:
        a, b = node_at("a", 100), node_at("b", 105)
        b.put("y", "1")
        first = b.changes_since()
        a.put("x", "1")
        ship(a, b)
        second = b.changes_since(first.cursor)
        self.assertEqual(len(second.changes), 1)
        ship(a, b)
        self.assertEqual(b.changes_since(second.cursor).changes, [])


if __name__ == "__main__":
    unittest.main()
