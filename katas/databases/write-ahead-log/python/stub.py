from __future__ import annotations

from typing import Protocol


class LogFile(Protocol):
    @property
    def size(self) -> int:
        """In bytes, including those that are not synced yet."""
        ...

    def append(self, data: bytes) -> None:
        """Copies the bytes into a buffer."""
        ...

    def sync(self) -> None:
        """When it returns, everything appended is durable."""
        ...

    def read(self, offset: int, length: int) -> bytes:
        """Returns a copy. Raises a ValueError if the file ends too early."""
        ...

    def truncate(self, size: int) -> None:
        """Shortens the file to `size` bytes, atomically and durably."""
        ...


class Tx(Protocol):
    def get(self, key: str) -> str | None: ...

    def set(self, key: str, value: str) -> None: ...

    def delete(self, key: str) -> None: ...

    def commit(self) -> None: ...

    def rollback(self) -> None: ...


class WalStore:
    def __init__(self, file: LogFile) -> None:
        """Recovers whatever earlier stores left in the file."""
        raise NotImplementedError("WalStore.__init__")

    def begin(self) -> Tx:
        raise NotImplementedError("WalStore.begin")

    def get(self, key: str) -> str | None:
        """The committed value."""
        raise NotImplementedError("WalStore.get")

    def keys(self) -> list[str]:
        """The committed keys, ascending as `<` compares strings."""
        raise NotImplementedError("WalStore.keys")
