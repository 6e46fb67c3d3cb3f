import unittest

from round_robin import RoundRobin


class RoundRobinExamples(unittest.TestCase):
    def test_picks_backends_in_order_then_starts_over(self) -> None:
        pool = RoundRobin(["a", "b"])
        self.assertEqual([pool.pick() for _ in range(3)], ["a", "b", "a"])

    def test_adds_a_backend_to_an_empty_pool_once(self) -> None:
        pool = RoundRobin()
        self.assertIsNone(pool.pick())
        self.assertEqual([pool.add("a"), pool.add("a")], [True, False])
        self.assertEqual(pool.size, 1)
        self.assertEqual(pool.pick(), "a")

    def test_skips_no_backend_when_an_earlier_one_leaves(self) -> None:
        pool = RoundRobin(["a", "b", "c"])
        pool.pick()
        pool.remove("a")
        self.assertEqual(pool.pick(), "b")

    def test_moves_on_when_the_next_backend_leaves(self) -> None:
        pool = RoundRobin(["a", "b"])
        pool.pick()
        pool.remove("b")
        self.assertEqual(pool.pick(), "a")

    def test_refuses_an_empty_id(self) -> None:
        pool = RoundRobin()
        with self.assertRaises(TypeError):
            pool.add("")


if __name__ == "__main__":
    unittest.main()
