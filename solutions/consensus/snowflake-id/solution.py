"""Remembers the millisecond and the sequence of the last ID. Time never moves back for the
generator, so the pair only grows, and the machine's bits keep generators apart.

Cost: O(1) time and memory.
"""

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


_MAX_MACHINE = 2**10 - 1
_MAX_SEQUENCE = 2**12 - 1


class Snowflake:
    def __init__(self, *, clock: Clock, machine: int, epoch_ms: int, max_backward_ms: int) -> None:
        _require_int("machine", machine, 0, _MAX_MACHINE)
        _require_int("epoch_ms", epoch_ms, 0, 10**13)
        _require_int("max_backward_ms", max_backward_ms, 0, 1_000)
        self._clock = clock
        self._machine = machine
        self._epoch_ms = epoch_ms
        self._max_backward_ms = max_backward_ms
        self._last_ms = -1
        self._sequence = 0

    def next(self) -> int:
        now_ms = self._clock.now() - self._epoch_ms
        _require_int("the time since the epoch", now_ms, 0, 2**41 - 1)
        if now_ms > self._last_ms:
            self._last_ms, self._sequence = now_ms, 0
        elif self._last_ms - now_ms > self._max_backward_ms:
            raise ClockBackwardsError(f"the clock is {self._last_ms - now_ms} ms behind")
        elif self._sequence == _MAX_SEQUENCE:
            raise SequenceExhaustedError("this millisecond is used up")
        else:
            self._sequence += 1
        return (self._last_ms << 22) | (self._machine << 12) | self._sequence


def decode(id: int, epoch_ms: int) -> Parts:
    return Parts(
        timestamp=(id >> 22) + epoch_ms,
        machine=(id >> 12) & _MAX_MACHINE,
        sequence=id & _MAX_SEQUENCE,
    )


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
