from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Standing:
    rank: int
    player: str
    # An integer from -10^12 to 10^12.
    score: int


class Leaderboard:
    @property
    def size(self) -> int:
        """The number of players on the board."""
        raise NotImplementedError("Leaderboard.size")

    def set(self, player: str, score: int) -> None:
        raise NotImplementedError("Leaderboard.set")

    def add(self, player: str, points: int) -> int:
        """`points` is an integer, and may be negative. Returns the new score."""
        raise NotImplementedError("Leaderboard.add")

    def remove(self, player: str) -> bool:
        raise NotImplementedError("Leaderboard.remove")

    def rank(self, player: str) -> int | None:
        raise NotImplementedError("Leaderboard.rank")

    def top(self, count: int) -> list[Standing]:
        """`count` is an integer from 0 to 10^9."""
        raise NotImplementedError("Leaderboard.top")

    def around(self, player: str, each: int) -> list[Standing]:
        """`each` is an integer from 0 to 10^9."""
        raise NotImplementedError("Leaderboard.around")
