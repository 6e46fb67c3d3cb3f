from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Protocol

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
    def __init__(
        self, *, store: KeyStore, clock: Clock, ttl_ms: int, lock_ms: int
    ) -> None:
        """
        Args:
            ttl_ms: How long an outcome is replayed; an integer, 1 to 10^10.
            lock_ms: How long a claim is respected; an integer, 1 to 10^10.
        """
        raise NotImplementedError("Idempotency.__init__")

    async def run(
        self, key: str, fingerprint: str, work: Callable[[], Awaitable[Json]]
    ) -> Json:
        """
        Args:
            key: 1 to 255 characters, where one above U+FFFF counts as two
            fingerprint: any string that identifies the request's content
            work: may raise any `Exception`
        """
        raise NotImplementedError("Idempotency.run")
