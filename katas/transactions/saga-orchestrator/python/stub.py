from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Literal, Protocol

from kata_kit import Json, Missing


class DefiniteFailure(Exception):
    """Raised by an action when no attempt with this key has had any effect."""


@dataclass(frozen=True)
class Step:
    """Both functions are idempotent: repeating a key has no second effect."""

    name: str
    action: Callable[[Json, Sequence[Json], str], Awaitable[Json]]
    # `output` is `MISSING` if it is not known whether the action took effect.
    compensate: Callable[[Json, Json | Missing, str], Awaitable[None]]


class SagaLog(Protocol):
    """Survives crashes. Records are copied. Only `append` can fail."""

    async def append(self, saga_id: str, record: Json) -> None:
        """A record with `"closed": True` closes the saga."""
        ...

    async def read(self, saga_id: str) -> list[Json]:
        """In order of appending; empty for an unknown saga."""
        ...

    async def open(self) -> list[str]:
        """The sagas that have records and are not closed."""
        ...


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


@dataclass(frozen=True)
class Completed:
    outputs: list[Json]
    status: Literal["completed"] = "completed"


@dataclass(frozen=True)
class Compensated:
    failed_step: str
    status: Literal["compensated"] = "compensated"


SagaResult = Completed | Compensated


class SagaOrchestrator:
    def __init__(
        self,
        *,
        steps: Sequence[Step],
        log: SagaLog,
        scheduler: Scheduler,
        max_attempts: int,
        backoff_ms: int,
    ) -> None:
        """
        Args:
            steps: At least one, with unique names.
            max_attempts: Per action; an integer, 1 to 100.
            backoff_ms: An integer, 1 to 60,000.
        """
        raise NotImplementedError("SagaOrchestrator.__init__")

    async def run(self, saga_id: str, input: Json) -> SagaResult:
        raise NotImplementedError("SagaOrchestrator.run")

    async def recover(self) -> None:
        raise NotImplementedError("SagaOrchestrator.recover")
