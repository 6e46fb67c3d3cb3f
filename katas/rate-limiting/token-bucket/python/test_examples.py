import math
import unittest

from kata_kit import VirtualClock
from token_bucket import Decision, TokenBucket


class TokenBucketExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.limiter = TokenBucket(clock=self.clock, capacity=3, refill_tokens=1, refill_ms=100)

    def test_starts_each_key_with_a_full_bucket(self) -> None:
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 2, retry_after_ms=0))
        self.assertIs(self.limiter.try_acquire("a", 3).allowed, False)
        self.assertEqual(self.limiter.try_acquire("b", 3), Decision(True, 0, retry_after_ms=0))

    def test_refills_over_time_up_to_the_capacity(self) -> None:
        self.limiter.try_acquire("a", 3)
        self.clock.set(100)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 0, retry_after_ms=0))
        self.clock.set(10_000)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 2, retry_after_ms=0))

    def test_keeps_fractions_of_a_token(self) -> None:
        self.limiter.try_acquire("a", 3)
        self.clock.set(150)
        self.limiter.try_acquire("a")
        self.clock.set(200)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(True, 0, retry_after_ms=0))

    def test_says_how_long_to_wait(self) -> None:
        self.limiter.try_acquire("a", 3)
        self.clock.set(30)
        self.assertEqual(self.limiter.try_acquire("a", 2), Decision(False, 0, retry_after_ms=170))
        self.assertEqual(self.limiter.try_acquire("a", 4).retry_after_ms, math.inf)

    def test_treats_a_clock_that_steps_back_as_standing_still(self) -> None:
        self.clock.set(500)
        self.limiter.try_acquire("a", 3)
        self.clock.set(0)
        self.assertEqual(self.limiter.try_acquire("a"), Decision(False, 0, retry_after_ms=100))

    def test_refuses_a_cost_of_0(self) -> None:
        with self.assertRaises(ValueError):
            self.limiter.try_acquire("a", 0)


if __name__ == "__main__":
    unittest.main()
