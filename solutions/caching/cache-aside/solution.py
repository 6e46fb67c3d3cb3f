"""One dict holds results, and another the task of each running load, which all callers share.
Being in that second dict is also a load's permission to cache its result: `invalidate` takes it
out, so the load is neither joined nor stored afterward.

Cost: amortized O(1) per call.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Generic, Protocol, TypeVar

V = TypeVar("V")


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 10^15; never decreases."""
        ...


@dataclass(frozen=True)
class _Entry(Generic[V]):
    value: V | None
    stale_at: int
    gone_at: int


class CacheAside(Generic[V]):
    def __init__(
        self,
        *,
        clock: Clock,
        load: Callable[[str], Awaitable[V | None]],
        ttl_ms: int,
        stale_ms: int = 0,
        negative_ttl_ms: int = 0,
    ) -> None:
        _require_int("ttl_ms", ttl_ms, 1)
        _require_int("stale_ms", stale_ms, 0)
        _require_int("negative_ttl_ms", negative_ttl_ms, 0)
        self._clock = clock
        self._load = load
        self._ttl_ms = ttl_ms
        self._stale_ms = stale_ms
        self._negative_ttl_ms = negative_ttl_ms
        self._entries: dict[str, _Entry[V]] = {}
        self._loads: dict[str, asyncio.Task[V | None]] = {}
        self._stores_until_sweep = 0

    async def get(self, key: str) -> V | None:
        entry = self._usable(key)
        if entry is None:
            # Without the shield, one canceled caller would cancel the load for all of them.
            return await asyncio.shield(self._shared_load(key))
        if self._clock.now() >= entry.stale_at:
            self._shared_load(key)
        return entry.value

    def peek(self, key: str) -> V | None:
        entry = self._usable(key)
        return None if entry is None else entry.value

    def invalidate(self, key: str) -> None:
        self._entries.pop(key, None)
        self._loads.pop(key, None)

    def _usable(self, key: str) -> _Entry[V] | None:
        entry = self._entries.get(key)
        return entry if entry is not None and self._clock.now() < entry.gone_at else None

    def _shared_load(self, key: str) -> asyncio.Task[V | None]:
        if key not in self._loads:
            task = self._loads[key] = asyncio.create_task(self._load_and_store(key))
            # Nobody awaits a refresh, and asyncio complains of an exception that nobody retrieves.
            task.add_done_callback(lambda done: done.cancelled() or done.exception())
        return self._loads[key]

    async def _load_and_store(self, key: str) -> V | None:
        task = asyncio.current_task()
        try:
            value = await self._load(key)
            if self._loads.get(key) is task:
                self._store(key, value)
            return value
        finally:
            if self._loads.get(key) is task:
                del self._loads[key]

    def _store(self, key: str, value: V | None) -> None:
        now = self._clock.now()
        if value is None:
            stale_at = gone_at = now + self._negative_ttl_ms
        else:
            stale_at = now + self._ttl_ms
            gone_at = stale_at + self._stale_ms
        self._entries[key] = _Entry(value, stale_at, gone_at)
        self._stores_until_sweep -= 1
        if self._stores_until_sweep <= 0:
            self._entries = {k: entry for k, entry in self._entries.items() if now < entry.gone_at}
            self._stores_until_sweep = len(self._entries)


def _require_int(name: str, value: int, low: int) -> None:
    if not isinstance(value, int) or value < low:
        raise ValueError(f"{name} must be an integer >= {low}, got {value!r}")
