from __future__ import annotations

import math
from typing import Generic, Protocol, TypeVar

K = TypeVar("K")
V = TypeVar("V")


class Clock(Protocol):
    def now(self) -> int:
        """Integer ms, 0 to 10^15. May step back."""
        ...


class TtlCache(Generic[K, V]):
    def __init__(
        self, *, clock: Clock, ttl_ms: float, capacity: float = math.inf
    ) -> None:
        """
        Args:
            ttl_ms: The default TTL: an integer >= 1, or `math.inf`.
            capacity: An integer >= 1, or `math.inf`, which is the default.
        """
        raise NotImplementedError("TtlCache.__init__")

    @property
    def size(self) -> int:
        raise NotImplementedError("TtlCache.size")

    def set(self, key: K, value: V, ttl_ms: float | None = None) -> None:
        """`ttl_ms`: an integer >= 1, or `math.inf`."""
        raise NotImplementedError("TtlCache.set")

    def get(self, key: K) -> V | None:
        raise NotImplementedError("TtlCache.get")

    def has(self, key: K) -> bool:
        raise NotImplementedError("TtlCache.has")

    def ttl(self, key: K) -> float:
        """
        The ms until the entry expires, which may be `math.inf`; 0 if there is no entry.
        """
        raise NotImplementedError("TtlCache.ttl")

    def delete(self, key: K) -> bool:
        """Returns whether the key was there."""
        raise NotImplementedError("TtlCache.delete")

    def prune(self) -> None:
        """Frees the memory of all expired entries."""
        raise NotImplementedError("TtlCache.prune")
