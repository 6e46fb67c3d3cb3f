from __future__ import annotations

from typing import Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


class StagedStore:
    def __init__(self, clock: Clock | None = None) -> None:
        raise NotImplementedError("StagedStore.__init__")

    def set(self, key: str, value: str) -> None:
        raise NotImplementedError("StagedStore.set")

    def get(self, key: str) -> str | None:
        raise NotImplementedError("StagedStore.get")

    def delete(self, key: str) -> bool:
        raise NotImplementedError("StagedStore.delete")

    def scan(self, prefix: str) -> list[tuple[str, str]]:
        raise NotImplementedError("StagedStore.scan")

    def size(self) -> int:
        raise NotImplementedError("StagedStore.size")

    def count(self, value: str) -> int:
        raise NotImplementedError("StagedStore.count")

    def begin(self) -> None:
        raise NotImplementedError("StagedStore.begin")

    def commit(self) -> bool:
        raise NotImplementedError("StagedStore.commit")

    def rollback(self) -> bool:
        raise NotImplementedError("StagedStore.rollback")

    def set_for(self, key: str, value: str, ttl_ms: int) -> None:
        """`ttl_ms` is an integer, 1–10^12."""
        raise NotImplementedError("StagedStore.set_for")

    def ttl(self, key: str) -> float | None:
        raise NotImplementedError("StagedStore.ttl")

    def get_at(self, key: str, at_ms: int) -> str | None:
        """`at_ms` is an integer from 0 to now."""
        raise NotImplementedError("StagedStore.get_at")

    def scan_at(self, prefix: str, at_ms: int) -> list[tuple[str, str]]:
        raise NotImplementedError("StagedStore.scan_at")

    def snapshot(self) -> str:
        """Returns the snapshot's ID."""
        raise NotImplementedError("StagedStore.snapshot")

    def restore(self, id: str) -> bool:
        raise NotImplementedError("StagedStore.restore")
