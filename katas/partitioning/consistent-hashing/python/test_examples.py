import unittest

from consistent_hashing import HashRing


def position_of(text: str) -> int:
    """Node "100" sits at 100, and its next virtual node "100#1" at 150."""
    position, _, index = text.partition("#")
    return int(position) + 50 * int(index or 0)


def ring_of(*nodes: str) -> HashRing:
    ring = HashRing(hash=position_of, space=360, vnodes=1)
    for node in nodes:
        ring.add(node)
    return ring


class ConsistentHashingExamples(unittest.TestCase):
    def test_gives_a_key_to_the_next_node_clockwise(self) -> None:
        ring = ring_of("100", "200")
        self.assertEqual(ring.owner("150"), "200")
        self.assertEqual(ring.owner("200"), "200")
        self.assertEqual(ring.owner("201"), "100")

    def test_moves_only_the_keys_of_a_removed_node(self) -> None:
        ring = ring_of("100", "200", "300")
        self.assertIs(ring.remove("200"), True)
        self.assertEqual(ring.owner("150"), "300")
        self.assertEqual(ring.owner("50"), "100")

    def test_lists_a_node_once_however_many_virtual_nodes_it_has(self) -> None:
        ring = ring_of("200")
        ring.add("100", 2)
        self.assertEqual(ring.owner("120"), "100")
        self.assertEqual(ring.owners("50", 3), ["100", "200"])

    def test_breaks_ties_by_name(self) -> None:
        ring = ring_of("460", "100")  # 460 % 360 = 100
        self.assertEqual(ring.owners("50", 2), ["100", "460"])

    def test_measures_a_share_across_zero(self) -> None:
        self.assertAlmostEqual(ring_of("100", "300").share("100"), 160 / 360)


if __name__ == "__main__":
    unittest.main()
