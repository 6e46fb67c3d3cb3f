from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class SearchHit:
    id: str
    score: float


def tokenize(text: str) -> list[str]:
    raise NotImplementedError("tokenize")


class InvertedIndex:
    def __init__(self, *, k1: float = 1.2, b: float = 0.75) -> None:
        """
        Args:
            k1: Finite and at least 0; default 1.2.
            b: 0 to 1; default 0.75.
        """
        raise NotImplementedError("InvertedIndex.__init__")

    @property
    def size(self) -> int:
        """The number of documents."""
        raise NotImplementedError("InvertedIndex.size")

    def add(self, id: str, text: str) -> None:
        """Replaces the document if the ID is known."""
        raise NotImplementedError("InvertedIndex.add")

    def remove(self, id: str) -> bool:
        """Returns whether the document was there."""
        raise NotImplementedError("InvertedIndex.remove")

    def match(self, query: str) -> list[str]:
        raise NotImplementedError("InvertedIndex.match")

    def search(self, query: str, limit: int = 10) -> list[SearchHit]:
        """`limit` is an integer >= 0; default 10."""
        raise NotImplementedError("InvertedIndex.search")
