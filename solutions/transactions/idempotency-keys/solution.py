"""One record per key, changed only by compare-and-set. The write that succeeds decides who works,
and the version that it returns is the owner's proof for the last write.

Cost: three store calls for a new key, and one for a replay.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any, Protocol, cast

from kata_kit import Json


class InFlightError(Exception):
    """The same request is being processed; try again later."""


class KeyReuseError(Exception):
    """The key belongs to a different request."""


class RetryableError(Exception):
    """Raised by `work` when nothing has happened."""


@dataclass(frozen=True)
class Versioned:
    value: Json
    version: int


class KeyStore(Protocol):
    """
    Shared by all servers. Each call is atomic, values are copied, and no version is
    used twice.
    """

    async def get(self, key: str) -> Versioned | None: ...

    async def create(self, key: str, value: Json) -> int | None:
        """The new version, or None if the key exists."""
        ...

    async def update(self, key: str, value: Json, version: int) -> int | None:
        """The new version, or None if the key does not have `version`."""
        ...

    async def remove(self, key: str, version: int) -> bool:
        """False if the key does not have `version`."""
        ...


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms; the same on all servers, and never decreases."""
        ...


class Idempotency:
    def __init__(self, *, store: KeyStore, clock: Clock, ttl_ms: int, lock_ms: int) -> None:
        _require_int("ttl_ms", ttl_ms, 1, 10**10)
        _require_int("lock_ms", lock_ms, 1, 10**10)
        self._store = store
        self._clock = clock
        self._ttl_ms = ttl_ms
        self._lock_ms = lock_ms

    async def run(self, key: str, fingerprint: str, work: Callable[[], Awaitable[Json]]) -> Json:
        _require_int("the key's length", len(key) + sum(ord(c) > 0xFFFF for c in key), 1, 255)
        found = await self._store.get(key)
        if found is not None:
            record = cast(dict[str, Any], found.value)
            is_live = self._clock.now() < record["until_ms"]
            if record["fingerprint"] != fingerprint and (is_live or not record["outcome"]):
                raise KeyReuseError("the key belongs to a different request")
            if is_live:
                return _replay(record["outcome"])

        claim = self._record(fingerprint, self._lock_ms)
        if found is None:
            version = await self._store.create(key, claim)
        else:
            version = await self._store.update(key, claim, found.version)
        if version is None:
            raise InFlightError("another call claimed the key first")

        try:
            result = await work()
        except RetryableError:
            await self._store.remove(key, version)
            raise
        except Exception as error:
            failure = self._record(fingerprint, self._ttl_ms, error=str(error))
            await self._store.update(key, failure, version)
            raise
        # Outside the `try`: a store error is not an outcome of the work.
        success = self._record(fingerprint, self._ttl_ms, result=result)
        await self._store.update(key, success, version)
        return result

    def _record(self, fingerprint: str, for_ms: int, **outcome: Json) -> Json:
        """A record without an outcome is a claim."""
        until_ms = self._clock.now() + for_ms
        return {"fingerprint": fingerprint, "until_ms": until_ms, "outcome": outcome}


def _replay(outcome: dict[str, Json]) -> Json:
    if "result" in outcome:
        return outcome["result"]
    if "error" in outcome:
        raise RuntimeError(outcome["error"])
    raise InFlightError("the request is being processed")


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
