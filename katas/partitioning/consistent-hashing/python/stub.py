from __future__ import annotations

from collections.abc import Callable

# Pure. Returns an integer in [0, 2^32); expect collisions.
RingHash = Callable[[str], int]


class HashRing:
    def __init__(
        self, *, hash: RingHash, space: int = 2**32, vnodes: int = 128
    ) -> None:
        """
        Args:
            space: An integer in [1, 2^32]. Default 2^32.
            vnodes: Virtual nodes per node: an integer in [1, 1,024]. Default 128.
        """
        raise NotImplementedError("HashRing.__init__")

    def add(self, node: str, vnodes: int | None = None) -> bool:
        """`vnodes` overrides the option, with the same range."""
        raise NotImplementedError("HashRing.add")

    def remove(self, node: str) -> bool:
        raise NotImplementedError("HashRing.remove")

    def nodes(self) -> list[str]:
        raise NotImplementedError("HashRing.nodes")

    def owner(self, key: str) -> str | None:
        raise NotImplementedError("HashRing.owner")

    def owners(self, key: str, count: int) -> list[str]:
        """`count` is an integer >= 0."""
        raise NotImplementedError("HashRing.owners")

    def share(self, node: str) -> float:
        raise NotImplementedError("HashRing.share")
