from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol


class ClockBackwardsError(Exception):
    pass


class SequenceExhaustedError(Exception):
    pass


class Clock(Protocol):
    def now(self) -> int:
        """
        Integer milliseconds, from `epoch_ms` to `epoch_ms` + 2^41 − 1. It may step
        back.
        """
        ...


@dataclass(frozen=True)
class Parts:
    # In the clock's milliseconds, with the epoch added back.
    timestamp: int
    machine: int
    sequence: int


class Snowflake:
    def __init__(
        self, *, clock: Clock, machine: int, epoch_ms: int, max_backward_ms: int
    ) -> None:
        """
        Args:
            machine: An integer, 0–1,023.
            epoch_ms: The time that IDs count from: an integer, 0–10^13.
            max_backward_ms: The largest step back that is tolerated: an integer,
                0–1,000.
        """
        raise NotImplementedError("Snowflake.__init__")

    def next(self) -> int:
        raise NotImplementedError("Snowflake.next")


def decode(id: int, epoch_ms: int) -> Parts:
    """`id` is from 0 to 2^63 − 1."""
    raise NotImplementedError("decode")
