from __future__ import annotations

from collections.abc import Callable
from typing import Generic, TypeVar

K = TypeVar("K")
V = TypeVar("V")


class LruCache(Generic[K, V]):
    def __init__(
        self, *, capacity: int, on_evict: Callable[[K, V], None] | None = None
    ) -> None:
        """
        Args:
            capacity: An integer >= 1.
        """
        raise NotImplementedError("LruCache.__init__")

    @property
    def size(self) -> int:
        raise NotImplementedError("LruCache.size")

    def get(self, key: K) -> V | None:
        raise NotImplementedError("LruCache.get")

    def peek(self, key: K) -> V | None:
        """Like `get`, but not a use."""
        raise NotImplementedError("LruCache.peek")

    def has(self, key: K) -> bool:
        raise NotImplementedError("LruCache.has")

    def set(self, key: K, value: V) -> None:
        raise NotImplementedError("LruCache.set")

    def delete(self, key: K) -> bool:
        """Returns whether the key was there."""
        raise NotImplementedError("LruCache.delete")

    def clear(self) -> None:
        raise NotImplementedError("LruCache.clear")

    def keys(self) -> list[K]:
        """Least recently used first."""
        raise NotImplementedError("LruCache.keys")
