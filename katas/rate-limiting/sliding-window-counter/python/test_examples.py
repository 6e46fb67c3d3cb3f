import unittest

from kata_kit import VirtualClock
from sliding_window_counter import Decision, SlidingWindowCounter


class SlidingWindowCounterExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.limiter = SlidingWindowCounter(clock=self.clock, limit=10, window_ms=100)

    def test_allows_each_key_up_to_the_limit(self) -> None:
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 9, retry_after_ms=0))
        self.assertIs(self.limiter.try_acquire("a", 10).allowed, False)
        self.assertEqual(self.limiter.try_acquire("b", 10), Decision(True, 0, retry_after_ms=0))

    def test_fades_out_the_previous_window(self) -> None:
        self.limiter.try_acquire("a", 10)
        self.clock.set(100)
        self.assertIs(self.limiter.try_acquire("a").allowed, False)
        self.clock.set(135)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 2, retry_after_ms=0))

    def test_forgets_older_windows(self) -> None:
        self.limiter.try_acquire("a", 10)
        self.clock.set(200)
        self.assertEqual(self.limiter.try_acquire("a", 10), Decision(True, 0, retry_after_ms=0))

    def test_says_how_long_to_wait_even_across_a_boundary(self) -> None:
        self.clock.set(50)
        self.limiter.try_acquire("a", 10)
        self.assertEqual(self.limiter.try_acquire("a", 2), Decision(False, 0, retry_after_ms=70))
        self.clock.set(105)
        self.assertEqual(self.limiter.try_acquire("a", 2), Decision(False, 0, retry_after_ms=15))

    def test_refuses_a_cost_of_0(self) -> None:
        with self.assertRaises(ValueError):
            self.limiter.try_acquire("a", 0)


if __name__ == "__main__":
    unittest.main()
