"""Every document is stored both ways: as its tokens, and in the postings of each token. Postings
find candidates and give tf and df. The tokens confirm phrases, and say what to undo on removal.

Cost: O(length) to add or remove; O(h log h) for a query that touches h postings.
"""

from __future__ import annotations

import heapq
import math
import re
import unicodedata
from collections import defaultdict
from dataclasses import dataclass


@dataclass(frozen=True)
class SearchHit:
    id: str
    score: float


def tokenize(text: str) -> list[str]:
    text = unicodedata.normalize("NFKC", text).lower()
    # Not \w, which takes the underscore and leaves out marks.
    return "".join(c if unicodedata.category(c)[0] in "LMN" else " " for c in text).split()


class InvertedIndex:
    def __init__(self, *, k1: float = 1.2, b: float = 0.75) -> None:
        if not 0 <= k1 < math.inf:
            raise ValueError(f"k1 must be finite and >= 0, got {k1!r}")
        if not 0 <= b <= 1:
            raise ValueError(f"b must be from 0 to 1, got {b!r}")
        self._k1 = k1
        self._b = b
        self._documents: dict[str, list[str]] = {}
        # For each token, the documents that have it, and its positions in each.
        self._postings: dict[str, dict[str, list[int]]] = {}
        self._total_length = 0

    @property
    def size(self) -> int:
        return len(self._documents)

    def add(self, id: str, text: str) -> None:
        self.remove(id)
        tokens = self._documents[id] = tokenize(text)
        self._total_length += len(tokens)
        for position, token in enumerate(tokens):
            self._postings.setdefault(token, {}).setdefault(id, []).append(position)

    def remove(self, id: str) -> bool:
        tokens = self._documents.pop(id, None)
        if tokens is None:
            return False
        self._total_length -= len(tokens)
        for token in set(tokens):
            del self._postings[token][id]
            if not self._postings[token]:
                del self._postings[token]
        return True

    def match(self, query: str) -> list[str]:
        wanted: list[list[str]] = []
        unwanted: list[list[str]] = []
        for item in re.findall(r'-?"[^"]*"?|\S+', query):
            if phrase := tokenize(item):
                (unwanted if item.startswith("-") else wanted).append(phrase)
        postings = [self._postings.get(token, {}) for phrase in wanted for token in phrase]
        candidates = min(postings, key=len).keys() if postings else self._documents.keys()
        return sorted(
            id
            for id in candidates
            if all(self._has(id, phrase) for phrase in wanted)
            and not any(self._has(id, phrase) for phrase in unwanted)
        )

    def search(self, query: str, limit: int = 10) -> list[SearchHit]:
        if not isinstance(limit, int) or limit < 0:
            raise ValueError(f"limit must be an integer >= 0, got {limit!r}")
        average = self._total_length / max(self.size, 1)
        scores: defaultdict[str, float] = defaultdict(float)
        for token in dict.fromkeys(tokenize(query)):
            postings = self._postings.get(token, {})
            idf = math.log(1 + (self.size - len(postings) + 0.5) / (len(postings) + 0.5))
            for id, positions in postings.items():
                tf = len(positions)
                damping = self._k1 * (1 - self._b + self._b * len(self._documents[id]) / average)
                scores[id] += idf * tf * (self._k1 + 1) / (tf + damping)
        best = heapq.nsmallest(limit, scores, key=lambda id: (-scores[id], id))
        return [SearchHit(id, scores[id]) for id in best]

    def _has(self, id: str, phrase: list[str]) -> bool:
        tokens = self._documents[id]
        starts = self._postings.get(phrase[0], {}).get(id, [])
        return any(tokens[start : start + len(phrase)] == phrase for start in starts)
