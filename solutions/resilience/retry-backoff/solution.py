"""A loop that tries, and after a failure either gives up or sleeps. Every reason to give up is
known before the wait begins.

Cost: one timer per retry; no state outside the loop but the budget's one integer.
"""

from __future__ import annotations

import asyncio
import math
from collections.abc import Awaitable, Callable
from typing import Protocol, TypeVar

T = TypeVar("T")


class Scheduler(Protocol):
    def now(self) -> int:
        """Integer ms; never decreases."""
        ...

    def after(self, delay_ms: int, callback: Callable[[], None]) -> Callable[[], None]:
        """
        Calls `callback` once, after an integer `delay_ms` >= 0. Returns a function that
        cancels it.
        """
        ...


class Random(Protocol):
    def next(self) -> float:
        """A number in [0, 1)."""
        ...


class Budget(Protocol):
    @property
    def allows_retry(self) -> bool: ...

    def on_success(self) -> None: ...

    def on_failure(self) -> None: ...


class RetryBudget:
    """Counts in thousandths, because adding 0.1 ten times does not give 1.0."""

    def __init__(self, *, max_tokens: int, credit_milli: int) -> None:
        _require_int("max_tokens", max_tokens, 1, 1_000)
        _require_int("credit_milli", credit_milli, 1, 1_000)
        self._max_milli = max_tokens * 1_000
        self._credit_milli = credit_milli
        self._tokens_milli = self._max_milli

    @property
    def tokens_milli(self) -> int:
        return self._tokens_milli

    @property
    def allows_retry(self) -> bool:
        return self._tokens_milli * 2 > self._max_milli

    def on_success(self) -> None:
        self._tokens_milli = min(self._max_milli, self._tokens_milli + self._credit_milli)

    def on_failure(self) -> None:
        self._tokens_milli = max(0, self._tokens_milli - 1_000)


class Retrier:
    def __init__(
        self,
        *,
        scheduler: Scheduler,
        random: Random,
        max_attempts: int,
        base_ms: int,
        cap_ms: int,
        budget: Budget | None = None,
    ) -> None:
        _require_int("max_attempts", max_attempts, 1, 10_000)
        _require_int("cap_ms", cap_ms, 1, 10**9)
        _require_int("base_ms", base_ms, 1, cap_ms)
        self._scheduler = scheduler
        self._random = random
        self._max_attempts = max_attempts
        self._base_ms = base_ms
        self._cap_ms = cap_ms
        self._budget = budget

    async def run(
        self,
        operation: Callable[[int], T | Awaitable[T]],
        *,
        deadline_at_ms: int | None = None,
        is_retryable: Callable[[Exception], bool] | None = None,
        retry_after_ms: Callable[[Exception], float | None] | None = None,
    ) -> T:
        if deadline_at_ms is not None:
            _require_int("deadline_at_ms", deadline_at_ms, 0, 10**15)
        deadline = math.inf if deadline_at_ms is None else deadline_at_ms
        attempt = 1
        while True:
            try:
                result = operation(attempt)
                value: T = await result if isinstance(result, Awaitable) else result
            except Exception as error:
                if is_retryable is not None and not is_retryable(error):
                    raise
                if self._budget is not None:
                    self._budget.on_failure()
                    if not self._budget.allows_retry:
                        raise
                if attempt == self._max_attempts:
                    raise
                asked_ms = retry_after_ms(error) if retry_after_ms else None
                delay_ms = self._delay_ms(attempt, asked_ms)
                if self._scheduler.now() + delay_ms >= deadline:
                    raise
            else:
                if self._budget is not None:
                    self._budget.on_success()
                return value
            await self._sleep(delay_ms)
            attempt += 1

    def _delay_ms(self, attempt: int, asked_ms: float | None) -> int:
        ceiling_ms = min(self._cap_ms, self._base_ms * 2 ** (attempt - 1))
        jittered_ms = int(self._random.next() * (ceiling_ms + 1))
        if asked_ms is None or not math.isfinite(asked_ms):
            return jittered_ms
        return max(jittered_ms, math.ceil(asked_ms))

    async def _sleep(self, delay_ms: int) -> None:
        due = asyncio.Event()
        cancel = self._scheduler.after(delay_ms, due.set)
        try:
            await due.wait()
        finally:
            cancel()


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
