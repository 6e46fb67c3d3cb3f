import math
import unittest

from fixed_window_counter import Decision, FixedWindowCounter
from kata_kit import VirtualClock


class FixedWindowCounterExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.limiter = FixedWindowCounter(clock=self.clock, limit=3, window_ms=100)

    def test_allows_each_key_up_to_the_limit(self) -> None:
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 2, retry_after_ms=0))
        self.assertIs(self.limiter.try_acquire("a", 3).allowed, False)
        self.assertEqual(self.limiter.try_acquire("b", 3), Decision(True, 0, retry_after_ms=0))

    def test_resets_at_a_multiple_of_window_ms(self) -> None:
        self.clock.set(99)
        self.limiter.try_acquire("a", 3)
        self.clock.set(100)
        self.assertEqual(self.limiter.try_acquire("a", 3), Decision(True, 0, retry_after_ms=0))

    def test_says_how_long_to_wait(self) -> None:
        self.clock.set(30)
        self.limiter.try_acquire("a", 3)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(False, 0, retry_after_ms=70))
        self.assertEqual(self.limiter.try_acquire("a", 4).retry_after_ms, math.inf)

    def test_treats_a_clock_that_steps_back_as_standing_still(self) -> None:
        self.clock.set(120)
        self.limiter.try_acquire("a", 3)
        self.clock.set(90)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(False, 0, retry_after_ms=80))

    def test_refuses_a_cost_of_0(self) -> None:
        with self.assertRaises(ValueError):
            self.limiter.try_acquire("a", 0)


if __name__ == "__main__":
    unittest.main()
