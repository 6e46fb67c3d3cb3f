from __future__ import annotations

from collections.abc import Callable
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
        """
        Args:
            window_size: An integer >= 1.
            minimum_calls: An integer, 1 to window_size.
            failure_threshold: Above 0, at most 1.
            open_ms: An integer >= 1.
            half_open_calls: An integer >= 1.
        """
        raise NotImplementedError("CircuitBreaker.__init__")

    @property
    def state(self) -> BreakerState:
        raise NotImplementedError("CircuitBreaker.state")

    def try_acquire(self) -> Permit | None:
        raise NotImplementedError("CircuitBreaker.try_acquire")
