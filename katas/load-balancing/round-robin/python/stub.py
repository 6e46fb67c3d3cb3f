from __future__ import annotations

from collections.abc import Iterable


class RoundRobin:
    def __init__(self, ids: Iterable[str] = ()) -> None:
        """The pool is empty by default."""
        raise NotImplementedError("RoundRobin.__init__")

    @property
    def size(self) -> int:
        raise NotImplementedError("RoundRobin.size")

    def add(self, id: str) -> bool:
        raise NotImplementedError("RoundRobin.add")

    def remove(self, id: str) -> bool:
        raise NotImplementedError("RoundRobin.remove")

    def pick(self) -> str | None:
        raise NotImplementedError("RoundRobin.pick")
