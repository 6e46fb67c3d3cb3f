import unittest

from kata_kit import VirtualClock
from partitioned_log import (
    Appended,
    OffsetOutOfRangeError,
    OffsetRange,
    OutOfOrderSequenceError,
    PartitionedLog,
    Producer,
)


def new_log(clock: VirtualClock, partitions: int = 1) -> PartitionedLog:
    return PartitionedLog(clock=clock, partitions=partitions, segment_size=2, retention_ms=100)


class PartitionedLogExamples(unittest.TestCase):
    def test_a_key_stays_in_one_partition_in_order(self) -> None:
        log = new_log(VirtualClock(), partitions=4)
        partition = log.append("user-7", "login").partition
        self.assertEqual(log.append("user-7", "logout"), Appended(partition, 1, duplicate=False))
        self.assertEqual(
            [record.value for record in log.read(partition, 0, 10)], ["login", "logout"]
        )

    def test_each_group_has_its_own_position(self) -> None:
        log = new_log(VirtualClock())
        log.append(None, "x")
        log.commit("billing", 0, 1)
        self.assertEqual(log.committed("billing", 0), 1)
        self.assertIsNone(log.committed("search", 0))

    def test_recognizes_a_retry_and_refuses_a_gap(self) -> None:
        log = new_log(VirtualClock())
        log.append("k", "x", Producer("web", 0))
        self.assertEqual(log.append("k", "x", Producer("web", 0)), Appended(0, 0, duplicate=True))
        with self.assertRaises(OutOfOrderSequenceError):
            log.append("k", "x", Producer("web", 2))

    def test_finds_records_by_time_and_expires_whole_segments(self) -> None:
        clock = VirtualClock()
        log = new_log(clock)
        for now_ms in [0, 10, 20, 30]:
            clock.set(now_ms)
            log.append(None, now_ms)
        self.assertEqual(log.offset_for_time(0, 15), 2)
        clock.set(1_000)
        self.assertEqual(log.expire(), 2)
        self.assertEqual(log.range(0), OffsetRange(begin=2, end=4))
        with self.assertRaises(OffsetOutOfRangeError):
            log.read(0, 1, 10)


if __name__ == "__main__":
    unittest.main()
