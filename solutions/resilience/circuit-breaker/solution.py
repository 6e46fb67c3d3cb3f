"""Every change of state begins a new period with a new number. A permit carries the number of the
period that granted it, so a late result is one comparison away from being dropped. Within a period,
a deque of the last outcomes and a count of its failures give the failure rate.

Cost: O(1) per call. No permit is kept.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable
from functools import partial
from typing import Literal, Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 2^42."""
        ...


BreakerState = Literal["closed", "open", "half-open"]


class Permit(Protocol):
    def success(self) -> None: ...

    def failure(self) -> None: ...

    def ignore(self) -> None:
        """For a call that says nothing about the service, such as a canceled one."""
        ...


_Outcome = Literal["success", "failure", "ignore"]


class _Permit:
    def __init__(self, report: Callable[[_Outcome], None]) -> None:
        self._report = report
        self._is_settled = False

    def success(self) -> None:
        self._settle("success")

    def failure(self) -> None:
        self._settle("failure")

    def ignore(self) -> None:
        self._settle("ignore")

    def _settle(self, outcome: _Outcome) -> None:
        if not self._is_settled:
            self._is_settled = True
            self._report(outcome)


class CircuitBreaker:
    def __init__(
        self,
        *,
        clock: Clock,
        window_size: int,
        minimum_calls: int,
        failure_threshold: float,
        open_ms: int,
        half_open_calls: int,
        on_state_change: Callable[[BreakerState, BreakerState], None] | None = None,
    ) -> None:
        _require_int("window_size", window_size, 1)
        _require_int("minimum_calls", minimum_calls, 1, window_size)
        _require_int("open_ms", open_ms, 1)
        _require_int("half_open_calls", half_open_calls, 1)
        if not 0 < failure_threshold <= 1:
            raise ValueError(f"failure_threshold must be in (0, 1], got {failure_threshold!r}")
        self._clock = clock
        self._window_size = window_size
        self._minimum_calls = minimum_calls
        self._failure_threshold = failure_threshold
        self._open_ms = open_ms
        self._half_open_calls = half_open_calls
        self._on_state_change = on_state_change
        self._state: BreakerState = "closed"
        self._period = 0
        self._latest_ms = 0
        self._open_until_ms = 0
        self._window: deque[bool] = deque()  # True is a failure.
        self._failures = 0
        self._probes = 0
        self._successes = 0

    @property
    def state(self) -> BreakerState:
        if self._state == "open" and self._now_ms() >= self._open_until_ms:
            self._enter("half-open")
        return self._state

    def try_acquire(self) -> Permit | None:
        state = self.state
        if state == "open":
            return None
        if state == "half-open":
            if self._probes == self._half_open_calls:
                return None
            self._probes += 1
        return _Permit(partial(self._settle, self._period))

    def _settle(self, period: int, outcome: _Outcome) -> None:
        if period != self._period:
            return
        if self._state == "half-open":
            self._settle_probe(outcome)
        elif outcome != "ignore":
            self._record(failed=outcome == "failure")

    def _record(self, *, failed: bool) -> None:
        if len(self._window) == self._window_size:
            self._failures -= self._window.popleft()
        self._window.append(failed)
        self._failures += failed
        calls = len(self._window)
        if calls >= self._minimum_calls and self._failures / calls >= self._failure_threshold:
            self._enter("open")

    def _settle_probe(self, outcome: _Outcome) -> None:
        if outcome == "failure":
            self._enter("open")
        elif outcome == "ignore":
            self._probes -= 1
        else:
            self._successes += 1
            if self._successes == self._half_open_calls:
                self._enter("closed")

    def _enter(self, new: BreakerState) -> None:
        old, self._state = self._state, new
        self._period += 1
        self._window.clear()
        self._failures = self._probes = self._successes = 0
        if new == "open":
            self._open_until_ms = self._now_ms() + self._open_ms
        # The callback comes last: it may raise, and it may use the breaker.
        if self._on_state_change is not None:
            self._on_state_change(old, new)

    def _now_ms(self) -> int:
        self._latest_ms = max(self._latest_ms, self._clock.now())
        return self._latest_ms


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
