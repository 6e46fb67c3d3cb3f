from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol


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


class PartitionedLog:
    def __init__(
        self, *, clock: Clock, partitions: int, segment_size: int, retention_ms: int
    ) -> None:
        """
        Args:
            partitions: An integer, 1 to 1,024. They are numbered from 0.
            segment_size: Records per segment; an integer, 1 to 10^6.
            retention_ms: An integer, 1 to 10^12.
        """
        raise NotImplementedError("PartitionedLog.__init__")

    def append(
        self, key: str | None, value: object, producer: Producer | None = None
    ) -> Appended:
        raise NotImplementedError("PartitionedLog.append")

    def read(self, partition: int, offset: int, limit: int) -> list[LogRecord]:
        """
        `offset` is an integer from 0 to 2^53 - 1, and `limit` an integer from 1 to
        10,000.
        """
        raise NotImplementedError("PartitionedLog.read")

    def range(self, partition: int) -> OffsetRange:
        """The first offset that is kept, and the one that the next record will get."""
        raise NotImplementedError("PartitionedLog.range")

    def offset_for_time(self, partition: int, time_ms: int) -> int:
        """`time_ms` is an integer from 0 to 2^53 - 1."""
        raise NotImplementedError("PartitionedLog.offset_for_time")

    def commit(self, group: str, partition: int, offset: int) -> None:
        """`offset` is an integer from 0 to the partition's end."""
        raise NotImplementedError("PartitionedLog.commit")

    def committed(self, group: str, partition: int) -> int | None:
        raise NotImplementedError("PartitionedLog.committed")

    def expire(self) -> int:
        """Returns how many records it removed."""
        raise NotImplementedError("PartitionedLog.expire")
