"""The log is the state. `_drive` reads it and carries on, so starting, resuming and recovering are
the same code. With n outputs in the log, step n may have started, and no later step has.

Cost: k + 2 appends for a saga of k steps.
"""

from __future__ import annotations

import asyncio
import itertools
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Literal, Protocol

from kata_kit import MISSING, Json, Missing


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


@dataclass
class _Saga:
    """What the records of a saga add up to."""

    id: str
    input: Json = None
    outputs: list[Json] = field(default_factory=list)
    # The decision to compensate this many steps.
    to_undo: int | None = None
    is_closed: bool = False

    def apply(self, record: Json) -> None:
        match record:
            case {"input": value}:
                self.input = value
            case {"output": value}:
                self.outputs.append(value)
            case {"to_undo": int(count)}:
                self.to_undo = count
            case {"closed": True}:
                self.is_closed = True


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
        if not steps or len({step.name for step in steps}) < len(steps):
            raise ValueError("there must be steps, with unique names")
        _require_int("max_attempts", max_attempts, 1, 100)
        _require_int("backoff_ms", backoff_ms, 1, 60_000)
        self._steps = tuple(steps)
        self._log = log
        self._scheduler = scheduler
        self._max_attempts = max_attempts
        self._backoff_ms = backoff_ms
        self._running: dict[str, asyncio.Task[SagaResult]] = {}

    async def run(self, saga_id: str, input: Json) -> SagaResult:
        if saga_id not in self._running:
            task = self._running[saga_id] = asyncio.create_task(self._drive(saga_id, input))
            task.add_done_callback(lambda _: self._running.pop(saga_id))
        # The saga goes on even if this caller is canceled.
        return await asyncio.shield(self._running[saga_id])

    async def recover(self) -> None:
        saga_ids = await self._log.open()
        await asyncio.gather(*(self.run(saga_id, None) for saga_id in saga_ids))

    async def _drive(self, saga_id: str, input: Json) -> SagaResult:
        saga = _Saga(saga_id)
        records = await self._log.read(saga_id)
        for record in records:
            saga.apply(record)
        if not records:
            await self._append(saga, {"input": input})

        while saga.to_undo is None and len(saga.outputs) < len(self._steps):
            await self._append(saga, await self._act(saga))
        if not saga.is_closed:
            for index in reversed(range(saga.to_undo or 0)):
                await self._undo(saga, index)
            await self._append(saga, {"closed": True})

        if saga.to_undo is None:
            return Completed(saga.outputs)
        return Compensated(failed_step=self._steps[len(saga.outputs)].name)

    async def _append(self, saga: _Saga, record: Json) -> None:
        await self._log.append(saga.id, record)
        saga.apply(record)

    async def _act(self, saga: _Saga) -> Json:
        """Tries the next step, and returns the record of how it went."""
        index = len(saga.outputs)
        step = self._steps[index]
        key = f"{saga.id}/{step.name}/do"
        for attempt in range(1, self._max_attempts + 1):
            try:
                return {"output": await step.action(saga.input, list(saga.outputs), key)}
            except DefiniteFailure:
                return {"to_undo": index}
            except Exception:
                if attempt < self._max_attempts:
                    await self._back_off(attempt)
        # It may have taken effect, so it is undone too.
        return {"to_undo": index + 1}

    async def _undo(self, saga: _Saga, index: int) -> None:
        step = self._steps[index]
        output: Json | Missing = saga.outputs[index] if index < len(saga.outputs) else MISSING
        for attempt in itertools.count(1):
            with suppress(Exception):
                return await step.compensate(saga.input, output, f"{saga.id}/{step.name}/undo")
            await self._back_off(attempt)

    async def _back_off(self, attempt: int) -> None:
        due = asyncio.Event()
        self._scheduler.after(self._backoff_ms * min(2 ** (attempt - 1), 60), due.set)
        await due.wait()


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
