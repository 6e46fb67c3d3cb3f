"""A transaction collects its writes in memory and commits them as one record: a length, a checksum
and the writes as JSON. A record either checks out or does not, so a commit is atomic. Recovery
replays records up to the first bad one, and cuts the file there.

Cost: one append and one sync per commit; recovery is linear in the log.
"""

from __future__ import annotations

import json
import struct
import zlib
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


_HEADER = struct.Struct(">II")  # The payload's length and checksum.
_Writes = dict[str, str | None]  # None is a delete.


class WalStore:
    def __init__(self, file: LogFile) -> None:
        self._file = file
        self._committed: dict[str, str] = {}
        self._has_failed = False
        log = file.read(0, file.size)
        end = 0
        while (payload := _payload_at(log, end)) is not None:
            self._apply(json.loads(payload))
            end += _HEADER.size + len(payload)
        file.truncate(end)

    def begin(self) -> Tx:
        self._require_working()
        return _Transaction(self)

    def get(self, key: str) -> str | None:
        self._require_working()
        return self._committed.get(key)

    def keys(self) -> list[str]:
        self._require_working()
        return sorted(self._committed)

    def _commit(self, writes: _Writes) -> None:
        payload = json.dumps(writes, ensure_ascii=False).encode()
        try:
            self._file.append(_HEADER.pack(len(payload), zlib.crc32(payload)) + payload)
            self._file.sync()
        except BaseException:
            # Only a recovery can tell what reached the disk.
            self._has_failed = True
            raise
        self._apply(writes)

    def _apply(self, writes: _Writes) -> None:
        for key, value in writes.items():
            if value is None:
                self._committed.pop(key, None)
            else:
                self._committed[key] = value

    def _require_working(self) -> None:
        if self._has_failed:
            raise RuntimeError("the store has failed: open the file again")


class _Transaction:
    def __init__(self, store: WalStore) -> None:
        self._store = store
        self._writes: _Writes = {}
        self._is_open = True

    def get(self, key: str) -> str | None:
        self._require_open()
        return self._writes.get(key, self._store.get(key))

    def set(self, key: str, value: str) -> None:
        self._require_open()
        _require_strings(key, value)
        self._writes[key] = value

    def delete(self, key: str) -> None:
        self._require_open()
        _require_strings(key)
        self._writes[key] = None

    def commit(self) -> None:
        self._require_open()
        self._is_open = False
        if self._writes:
            self._store._commit(self._writes)

    def rollback(self) -> None:
        self._is_open = False

    def _require_open(self) -> None:
        self._store._require_working()
        if not self._is_open:
            raise RuntimeError("the transaction is closed")


def _payload_at(log: bytes, offset: int) -> bytes | None:
    """None unless a whole, undamaged record starts at `offset`."""
    start = offset + _HEADER.size
    if start > len(log):
        return None
    length, checksum = _HEADER.unpack_from(log, offset)
    # The CRC of no bytes is 0, so a header of zeros would pass as an empty record.
    if length == 0 or start + length > len(log):
        return None
    payload = log[start : start + length]
    return payload if zlib.crc32(payload) == checksum else None


def _require_strings(*texts: object) -> None:
    if not all(isinstance(text, str) for text in texts):
        raise TypeError("keys and values must be strings")
