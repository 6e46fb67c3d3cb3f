from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Generic, Protocol, TypeVar

V = TypeVar("V")


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 10^15; never decreases."""
        ...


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
        """
        Args:
            load: Returns `None` if the key does not exist. Never calls the cache.
            ttl_ms: How long a value is fresh. An integer >= 1.
            stale_ms: How much longer it may be served during a refresh. An integer >=
                0; default 0.
            negative_ttl_ms: How long "does not exist" is remembered. An integer >= 0;
                default 0.
        """
        raise NotImplementedError("CacheAside.__init__")

    async def get(self, key: str) -> V | None:
        raise NotImplementedError("CacheAside.get")

    def peek(self, key: str) -> V | None:
        """The cached value, fresh or stale. Never starts a load."""
        raise NotImplementedError("CacheAside.peek")

    def invalidate(self, key: str) -> None:
        """Called after the key has changed at the origin."""
        raise NotImplementedError("CacheAside.invalidate")
