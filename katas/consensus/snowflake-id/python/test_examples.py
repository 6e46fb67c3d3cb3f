import unittest

from kata_kit import VirtualClock
from snowflake_id import ClockBackwardsError, Parts, SequenceExhaustedError, Snowflake, decode


def start() -> tuple[VirtualClock, Snowflake]:
    clock = VirtualClock(1_010)
    return clock, Snowflake(clock=clock, machine=3, epoch_ms=1_000, max_backward_ms=5)


class SnowflakeIdExamples(unittest.TestCase):
    def test_packs_time_machine_and_sequence(self) -> None:
        clock, ids = start()
        self.assertEqual(ids.next(), (10 << 22) | (3 << 12))
        self.assertEqual(ids.next(), (10 << 22) | (3 << 12) | 1)
        clock.advance(1)
        self.assertEqual(ids.next(), (11 << 22) | (3 << 12))

    def test_takes_an_id_apart(self) -> None:
        parts = decode((10 << 22) | (3 << 12) | 7, 1_000)
        self.assertEqual(parts, Parts(timestamp=1_010, machine=3, sequence=7))

    def test_rides_out_a_small_step_back_and_refuses_a_large_one(self) -> None:
        clock, ids = start()
        first = ids.next()
        clock.set(1_005)
        self.assertEqual(ids.next(), first + 1)
        clock.set(1_004)
        with self.assertRaises(ClockBackwardsError):
            ids.next()

    def test_has_4096_ids_for_each_millisecond(self) -> None:
        clock, ids = start()
        for _ in range(4_096):
            ids.next()
        with self.assertRaises(SequenceExhaustedError):
            ids.next()
        clock.advance(1)
        self.assertEqual(decode(ids.next(), 1_000).sequence, 0)


if __name__ == "__main__":
    unittest.main()
