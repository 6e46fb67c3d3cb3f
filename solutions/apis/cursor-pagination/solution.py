"""A cursor is the (sort_key, id) of the last row served. That pair has a place in the order whether
or not the row still exists, and a binary search finds it.

Cost: O(log n + limit) for a page; a write is a search and a shift of the list.
"""

from __future__ import annotations

import bisect
import math
import re
from contextlib import suppress
from dataclasses import dataclass
from typing import Literal


class CursorError(Exception):
    pass


@dataclass(frozen=True)
class Row:
    # 1–256 characters, without lone surrogates.
    id: str
    # Any finite number.
    sort_key: float


@dataclass(frozen=True)
class Page:
    items: list[Row]
    next_cursor: str | None


_Position = tuple[float, str]


class PagedIndex:
    def __init__(self, *, max_limit: int = 100) -> None:
        _require_int("max_limit", max_limit, 1, 1_000)
        self._max_limit = max_limit
        self._sort_keys: dict[str, float] = {}
        self._positions: list[_Position] = []

    @property
    def size(self) -> int:
        return len(self._positions)

    def upsert(self, row: Row) -> None:
        if not row.id:
            raise ValueError("id must not be empty")
        if not math.isfinite(row.sort_key):
            raise ValueError("sort_key must be finite")
        self.remove(row.id)
        self._sort_keys[row.id] = row.sort_key
        bisect.insort(self._positions, (row.sort_key, row.id))

    def remove(self, id: str) -> bool:
        sort_key = self._sort_keys.pop(id, None)
        if sort_key is None:
            return False
        del self._positions[bisect.bisect_left(self._positions, (sort_key, id))]
        return True

    def list(
        self, *, limit: int, order: Literal["asc", "desc"] = "desc", cursor: str | None = None
    ) -> Page:
        _require_int("limit", limit, 1, self._max_limit)
        last = None if cursor is None else _decode(cursor, order)
        if order == "asc":
            start = 0 if last is None else bisect.bisect_right(self._positions, last)
            page = self._positions[start : start + limit]
            has_more = start + limit < self.size
        else:
            end = self.size if last is None else bisect.bisect_left(self._positions, last)
            page = self._positions[max(0, end - limit) : end][::-1]
            has_more = end > limit
        rows = [Row(id, sort_key) for sort_key, id in page]
        return Page(rows, _encode(rows[-1], order) if has_more else None)


def _encode(row: Row, order: str) -> str:
    return f"{order} {row.sort_key!r} {row.id}".encode().hex()


def _decode(cursor: str, order: str) -> _Position:
    if re.fullmatch(r"[0-9a-f]{1,4096}", cursor):
        with suppress(ValueError):
            issued_for, sort_key, id = bytes.fromhex(cursor).decode().split(" ", 2)
            if issued_for == order:
                return float(sort_key), id
    raise CursorError(f"not a cursor for the order {order!r}")


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
