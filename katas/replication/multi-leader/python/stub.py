from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Protocol

from kata_kit import Json


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Batch:
    changes: list[Json]
    cursor: Json


class MultiLeaderNode:
    def __init__(self, *, id: str, clock: Clock) -> None:
        """
        Args:
            id: Unique among the nodes.
        """
        raise NotImplementedError("MultiLeaderNode.__init__")

    def put(self, key: str, value: str) -> None:
        raise NotImplementedError("MultiLeaderNode.put")

    def delete(self, key: str) -> None:
        raise NotImplementedError("MultiLeaderNode.delete")

    def values(self, key: str) -> list[str]:
        """All conflicting values."""
        raise NotImplementedError("MultiLeaderNode.values")

    def get(self, key: str) -> str | None:
        """The winning value."""
        raise NotImplementedError("MultiLeaderNode.get")

    def changes_since(self, cursor: Json = None) -> Batch:
        """`cursor` comes from any earlier batch of this node."""
        raise NotImplementedError("MultiLeaderNode.changes_since")

    def apply(self, changes: Sequence[Json]) -> None:
        raise NotImplementedError("MultiLeaderNode.apply")
