from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Suggestion:
    text: str
    weight: int


def fold(text: str) -> str:
    raise NotImplementedError("fold")


class Typeahead:
    def __init__(self, *, max_k: int = 10) -> None:
        """
        Args:
            max_k: The largest `k` that `suggest` accepts. An integer, 1–50, default 10.
        """
        raise NotImplementedError("Typeahead.__init__")

    def record(self, text: str, delta: int = 1) -> None:
        """
        `delta` is an integer with `abs(delta) < 2**53`, default 1. It may be zero or
        negative.
        """
        raise NotImplementedError("Typeahead.record")

    def remove(self, text: str) -> bool:
        """Returns whether the text was present."""
        raise NotImplementedError("Typeahead.remove")

    def weight_of(self, text: str) -> int:
        """0 if the text is absent."""
        raise NotImplementedError("Typeahead.weight_of")

    def suggest(self, prefix: str, k: int) -> list[Suggestion]:
        """`k` is an integer, 0–`max_k`."""
        raise NotImplementedError("Typeahead.suggest")

    @property
    def size(self) -> int:
        """How many texts are present."""
        raise NotImplementedError("Typeahead.size")
