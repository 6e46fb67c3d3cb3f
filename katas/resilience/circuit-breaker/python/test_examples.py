import unittest

from circuit_breaker import CircuitBreaker, Permit
from kata_kit import VirtualClock


def new_breaker(clock: VirtualClock, minimum_calls: int) -> CircuitBreaker:
    return CircuitBreaker(
        clock=clock,
        window_size=2,
        minimum_calls=minimum_calls,
        failure_threshold=1,
        open_ms=10,
        half_open_calls=1,
    )


def acquire(breaker: CircuitBreaker) -> Permit:
    permit = breaker.try_acquire()
    assert permit is not None, "the breaker refused a permit"
    return permit


class CircuitBreakerExamples(unittest.TestCase):
    def test_opens_once_enough_calls_have_failed(self) -> None:
        breaker = new_breaker(VirtualClock(), minimum_calls=2)
        acquire(breaker).failure()
        self.assertEqual(breaker.state, "closed")
        acquire(breaker).failure()
        self.assertEqual(breaker.state, "open")
        self.assertIsNone(breaker.try_acquire())

    def test_counts_only_the_last_window_size_outcomes(self) -> None:
        breaker = new_breaker(VirtualClock(), minimum_calls=2)
        acquire(breaker).success()
        acquire(breaker).failure()
        acquire(breaker).failure()
        self.assertEqual(breaker.state, "open")

    def test_lets_one_probe_through_after_open_ms_and_closes_if_it_succeeds(self) -> None:
        clock = VirtualClock()
        breaker = new_breaker(clock, minimum_calls=1)
        acquire(breaker).failure()
        clock.advance(10)
        probe = acquire(breaker)
        self.assertIsNone(breaker.try_acquire())
        probe.success()
        self.assertEqual(breaker.state, "closed")

    def test_ignores_a_result_from_before_the_outage(self) -> None:
        clock = VirtualClock()
        breaker = new_breaker(clock, minimum_calls=1)
        slow = acquire(breaker)
        acquire(breaker).failure()
        clock.advance(10)
        acquire(breaker).success()
        slow.failure()
        self.assertEqual(breaker.state, "closed")


if __name__ == "__main__":
    unittest.main()
