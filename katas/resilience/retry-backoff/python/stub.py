from __future__ import annotations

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
    def __init__(self, *, max_tokens: int, credit_milli: int) -> None:
        """
        Args:
            max_tokens: An integer, 1 to 1,000.
            credit_milli: Thousandths of a token; an integer, 1 to 1,000.
        """
        raise NotImplementedError("RetryBudget.__init__")

    @property
    def tokens_milli(self) -> int:
        """The balance, in thousandths of a token."""
        raise NotImplementedError("RetryBudget.tokens_milli")

    @property
    def allows_retry(self) -> bool:
        raise NotImplementedError("RetryBudget.allows_retry")

    def on_success(self) -> None:
        raise NotImplementedError("RetryBudget.on_success")

    def on_failure(self) -> None:
        raise NotImplementedError("RetryBudget.on_failure")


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
        """
        Args:
            max_attempts: Including the first; an integer, 1 to 10,000.
            base_ms: An integer, 1 to `cap_ms`.
            cap_ms: An integer, up to 10^9.
            budget: May be shared with other retriers. Default: no limit.
        """
        raise NotImplementedError("Retrier.__init__")

    async def run(
        self,
        operation: Callable[[int], T | Awaitable[T]],
        *,
        deadline_at_ms: int | None = None,
        is_retryable: Callable[[Exception], bool] | None = None,
        retry_after_ms: Callable[[Exception], float | None] | None = None,
    ) -> T:
        """
        Args:
            deadline_at_ms: An instant of `scheduler.now()`; an integer, 0 to 10^15.
                Default: none.
            is_retryable: Default: every error is.
        """
        raise NotImplementedError("Retrier.run")
