"""A trie in which each node knows the best text below it. A search always opens the subtree with
the best text, so it walks only the paths to the k results.

Cost: a change looks at the children along one path, and a search at those along k paths.
"""

from __future__ import annotations

import heapq
import unicodedata
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Suggestion:
    text: str
    weight: int


# The negated weight and the text: the best sorts first.
_Rank = tuple[int, str]


@dataclass(slots=True)
class _Node:
    children: dict[str, _Node] = field(default_factory=dict)
    own: _Rank | None = None
    best: _Rank | None = None

    def update_best(self) -> None:
        ranks = [child.best for child in self.children.values()]
        self.best = min(filter(None, [self.own, *ranks]), default=None)


def fold(text: str) -> str:
    return " ".join(unicodedata.normalize("NFC", text).lower().split())


class Typeahead:
    def __init__(self, *, max_k: int = 10) -> None:
        _require_int("max_k", max_k, 1, 50)
        self._max_k = max_k
        self._root = _Node()
        self._size = 0

    def record(self, text: str, delta: int = 1) -> None:
        text = fold(text)
        _require_int("the length of text", len(text), 1, 200)
        _require_int("delta", delta, 1 - 2**53, 2**53 - 1)
        path = [self._root]
        for character in text:
            children = path[-1].children
            if character not in children:
                children[character] = _Node()
            path.append(children[character])

        end = path[-1]
        old = -end.own[0] if end.own else 0
        new = old + delta
        end.own = (-new, text) if new > 0 else None
        self._size += (new > 0) - (old > 0)

        for character in reversed(text):
            node = path.pop()
            node.update_best()
            if node.best is None:
                del path[-1].children[character]
        self._root.update_best()

    def remove(self, text: str) -> bool:
        weight = self.weight_of(text)
        if weight > 0:
            self.record(text, -weight)
        return weight > 0

    def weight_of(self, text: str) -> int:
        node = self._find(fold(text))
        return -node.own[0] if node and node.own else 0

    def suggest(self, prefix: str, k: int) -> list[Suggestion]:
        _require_int("k", k, 0, self._max_k)
        folded = fold(prefix)
        if folded and prefix[-1].isspace():
            folded += " "
        start = self._find(folded)
        if start is None or start.best is None:
            return []

        # Subtrees and, without a node, single texts. No two share a text, so ranks never tie.
        heap: list[tuple[_Rank, _Node | None]] = [(start.best, start)]
        found: list[Suggestion] = []
        while heap and len(found) < k:
            (negated, text), node = heapq.heappop(heap)
            if node is None:
                found.append(Suggestion(text, -negated))
                continue
            if node.own:
                heapq.heappush(heap, (node.own, None))
            for child in node.children.values():
                if child.best:
                    heapq.heappush(heap, (child.best, child))
        return found

    @property
    def size(self) -> int:
        return self._size

    def _find(self, folded: str) -> _Node | None:
        node = self._root
        for character in folded:
            if character not in node.children:
                return None
            node = node.children[character]
        return node


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
