"""Offsets have no gaps, so a division finds any record, and timestamps are sorted, so a binary
search finds any time. Retention drops whole segments and moves nothing.

Cost: O(1) per record appended, read or expired, and O(log n) to seek by time.
"""

from __future__ import annotations

import bisect
import itertools
from collections import defaultdict, deque
from dataclasses import dataclass, field
from typing import Protocol

from kata_kit import hash32


class OutOfOrderSequenceError(Exception):
    expected: int

    def __init__(self, expected: int) -> None:
        super().__init__(f"the next sequence is {expected}")
        self.expected = expected


class OffsetOutOfRangeError(Exception):
    pass


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms; may step back."""
        ...


@dataclass(frozen=True)
class Producer:
    id: str
    # An integer from 0 to 2^53 - 1.
    sequence: int


@dataclass(frozen=True)
class Appended:
    partition: int
    offset: int
    duplicate: bool


@dataclass(frozen=True)
class LogRecord:
    offset: int
    key: str | None
    value: object
    timestamp_ms: int


@dataclass(frozen=True)
class OffsetRange:
    begin: int
    end: int


_MOST = 2**53 - 1


@dataclass
class _Progress:
    """A producer's next sequence, and the offsets of those just before it."""

    expected: int = 0
    offsets: deque[int] = field(default_factory=lambda: deque(maxlen=5))


class _Partition:
    def __init__(self, segment_size: int) -> None:
        self.begin = 0
        self.end = 0
        self.commits: dict[str, int] = {}
        self._segment_size = segment_size
        self._segments: dict[int, list[LogRecord]] = {}
        self._producers: defaultdict[str, _Progress] = defaultdict(_Progress)

    def __getitem__(self, offset: int) -> LogRecord:
        segment, index = divmod(offset, self._segment_size)
        return self._segments[segment][index]

    def append(self, key: str | None, value: object, now_ms: int) -> int:
        timestamp_ms = max(now_ms, self[self.end - 1].timestamp_ms) if self.end else now_ms
        record = LogRecord(self.end, key, value, timestamp_ms)
        self._segments.setdefault(self.end // self._segment_size, []).append(record)
        self.end += 1
        return record.offset

    def admit(self, producer: Producer) -> int | None:
        """Returns a duplicate's original offset. A new sequence is booked for the next offset."""
        progress = self._producers[producer.id]
        behind = progress.expected - producer.sequence
        if not 0 <= behind <= len(progress.offsets):
            raise OutOfOrderSequenceError(progress.expected)
        if behind > 0:
            return progress.offsets[-behind]
        progress.expected += 1
        progress.offsets.append(self.end)
        return None

    def expire(self, cutoff_ms: int) -> int:
        old_begin = self.begin
        while len(self._segments) > 1:
            oldest = self.begin // self._segment_size
            if self._segments[oldest][-1].timestamp_ms > cutoff_ms:
                break
            self.begin += len(self._segments.pop(oldest))
        return self.begin - old_begin


class PartitionedLog:
    def __init__(
        self, *, clock: Clock, partitions: int, segment_size: int, retention_ms: int
    ) -> None:
        _require_int("partitions", partitions, 1, 1_024)
        _require_int("segment_size", segment_size, 1, 10**6)
        _require_int("retention_ms", retention_ms, 1, 10**12)
        self._clock = clock
        self._retention_ms = retention_ms
        self._partitions = [_Partition(segment_size) for _ in range(partitions)]
        self._turns = itertools.count()

    def append(self, key: str | None, value: object, producer: Producer | None = None) -> Appended:
        if producer is not None:
            if key is None:
                raise ValueError("a producer needs a key")
            _require_int("sequence", producer.sequence, 0, _MOST)
        # Not the built-in hash, which differs from one process to the next.
        partition = (next(self._turns) if key is None else hash32(key, 0)) % len(self._partitions)
        log = self._partitions[partition]
        original = None if producer is None else log.admit(producer)
        if original is not None:
            return Appended(partition, original, duplicate=True)
        return Appended(partition, log.append(key, value, self._clock.now()), duplicate=False)

    def read(self, partition: int, offset: int, limit: int) -> list[LogRecord]:
        log = self._partition(partition)
        _require_int("offset", offset, 0, _MOST)
        _require_int("limit", limit, 1, 10_000)
        if not log.begin <= offset <= log.end:
            raise OffsetOutOfRangeError(f"{offset} is not between {log.begin} and {log.end}")
        return [log[at] for at in range(offset, min(offset + limit, log.end))]

    def range(self, partition: int) -> OffsetRange:
        log = self._partition(partition)
        return OffsetRange(log.begin, log.end)

    def offset_for_time(self, partition: int, time_ms: int) -> int:
        log = self._partition(partition)
        _require_int("time_ms", time_ms, 0, _MOST)
        kept = range(log.begin, log.end)
        return log.begin + bisect.bisect_left(kept, time_ms, key=lambda at: log[at].timestamp_ms)

    def commit(self, group: str, partition: int, offset: int) -> None:
        log = self._partition(partition)
        _require_int("offset", offset, 0, log.end)
        log.commits[group] = offset

    def committed(self, group: str, partition: int) -> int | None:
        return self._partition(partition).commits.get(group)

    def expire(self) -> int:
        cutoff_ms = self._clock.now() - self._retention_ms
        return sum(log.expire(cutoff_ms) for log in self._partitions)

    def _partition(self, partition: int) -> _Partition:
        _require_int("partition", partition, 0, len(self._partitions) - 1)
        return self._partitions[partition]


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
