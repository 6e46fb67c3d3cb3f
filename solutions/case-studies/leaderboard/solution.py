"""A dict finds a player's entry, and a sorted list that is cut into blocks keeps the entries in
order. A change shifts one block only, and a position is the sum of the lengths before it.

Cost, with blocks of up to B entries: O(log n + B + n / B) per call, plus the length of a list. A
tree that knows its sizes is O(log n), but these linear parts run in C, and it would not.
"""

from __future__ import annotations

import bisect
import itertools
from collections.abc import Iterator
from dataclasses import dataclass


@dataclass(frozen=True)
class Standing:
    rank: int
    player: str
    # An integer from -10^12 to 10^12.
    score: int


_MAX_SCORE = 10**12
_MAX_BLOCK = 1_024

# The negated score, the number of the call that reached it, and the player: the best sorts first.
_Entry = tuple[int, int, str]


class _SortedEntries:
    def __init__(self) -> None:
        self._blocks: list[list[_Entry]] = [[]]
        # Block i holds the entries from `_borders[i - 1]` up to, but not including, `_borders[i]`.
        self._borders: list[_Entry] = []

    def add(self, entry: _Entry) -> None:
        index = bisect.bisect_right(self._borders, entry)
        block = self._blocks[index]
        bisect.insort(block, entry)
        if len(block) > _MAX_BLOCK:
            half = len(block) // 2
            self._blocks[index : index + 1] = block[:half], block[half:]
            self._borders.insert(index, block[half])

    def remove(self, entry: _Entry) -> None:
        index = bisect.bisect_right(self._borders, entry)
        block = self._blocks[index]
        del block[bisect.bisect_left(block, entry)]
        if not block and self._borders:
            del self._blocks[index]
            del self._borders[max(0, index - 1)]

    def count_before(self, entry: _Entry) -> int:
        index = bisect.bisect_right(self._borders, entry)
        return sum(map(len, self._blocks[:index])) + bisect.bisect_left(self._blocks[index], entry)

    def between(self, start: int, stop: int) -> Iterator[_Entry]:
        offsets = list(itertools.accumulate(map(len, self._blocks[:-1]), initial=0))
        first = bisect.bisect_right(offsets, start) - 1
        for index in range(first, bisect.bisect_left(offsets, stop)):
            yield from self._blocks[index][max(0, start - offsets[index]) : stop - offsets[index]]


class Leaderboard:
    def __init__(self) -> None:
        self._entries: dict[str, _Entry] = {}
        self._order = _SortedEntries()
        self._arrivals = itertools.count(1)

    @property
    def size(self) -> int:
        return len(self._entries)

    def set(self, player: str, score: int) -> None:
        _require_int("score", score, -_MAX_SCORE, _MAX_SCORE)
        if self._score(player) == score:
            return
        self.remove(player)
        entry = self._entries[player] = (-score, next(self._arrivals), player)
        self._order.add(entry)

    def add(self, player: str, points: int) -> int:
        score = (self._score(player) or 0) + points
        self.set(player, score)
        return score

    def remove(self, player: str) -> bool:
        if self._score(player) is None:
            return False
        self._order.remove(self._entries.pop(player))
        return True

    def rank(self, player: str) -> int | None:
        score = self._score(player)
        return None if score is None else self._rank_of(score)

    def top(self, count: int) -> list[Standing]:
        _require_int("count", count, 0, 10**9)
        return self._standings(0, count)

    def around(self, player: str, each: int) -> list[Standing]:
        _require_int("each", each, 0, 10**9)
        if self._score(player) is None:
            return []
        position = self._order.count_before(self._entries[player])
        return self._standings(max(0, position - each), position + each + 1)

    def _score(self, player: str) -> int | None:
        if not player:
            raise ValueError("player must not be empty")
        entry = self._entries.get(player)
        return None if entry is None else -entry[0]

    def _rank_of(self, score: int) -> int:
        # Nobody with this score is ahead of arrival 0.
        return 1 + self._order.count_before((-score, 0, ""))

    def _standings(self, start: int, stop: int) -> list[Standing]:
        standings: list[Standing] = []
        for place, (negated, _, player) in enumerate(self._order.between(start, stop), start + 1):
            score = -negated
            if not standings:
                # A list may begin in the middle of a tie.
                rank = self._rank_of(score)
            elif score != standings[-1].score:
                rank = place
            standings.append(Standing(rank, player, score))
        return standings


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
