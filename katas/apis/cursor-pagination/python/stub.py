from __future__ import annotations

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


class PagedIndex:
    def __init__(self, *, max_limit: int = 100) -> None:
        """`max_limit` is an integer, 1–1,000, default 100."""
        raise NotImplementedError("PagedIndex.__init__")

    @property
    def size(self) -> int:
        raise NotImplementedError("PagedIndex.size")

    def upsert(self, row: Row) -> None:
        raise NotImplementedError("PagedIndex.upsert")

    def remove(self, id: str) -> bool:
        raise NotImplementedError("PagedIndex.remove")

    def list(
        self,
        *,
        limit: int,
        order: Literal["asc", "desc"] = "desc",
        cursor: str | None = None,
    ) -> Page:
        """
        Args:
            limit: An integer from 1 to `max_limit`.
            order: Default "desc".
            cursor: The `next_cursor` of an earlier page. Left out for the first page.
        """
        raise NotImplementedError("PagedIndex.list")
