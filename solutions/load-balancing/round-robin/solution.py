"""The pool is a queue: a pick takes the backend at the front and sends it to the back. There is no
cursor to repair when the pool changes. An OrderedDict is a queue that any member can leave.

Cost: O(1) per call.
"""

from __future__ import annotations

from collections import OrderedDict
from collections.abc import Iterable


class RoundRobin:
    def __init__(self, ids: Iterable[str] = ()) -> None:
        self._queue: OrderedDict[str, None] = OrderedDict()
        for id in ids:
            self.add(id)

    @property
    def size(self) -> int:
        return len(self._queue)

    def add(self, id: str) -> bool:
        _require_id(id)
        if id in self._queue:
            return False
        self._queue[id] = None
        return True

    def remove(self, id: str) -> bool:
        _require_id(id)
        if id not in self._queue:
            return False
        del self._queue[id]
        return True

    def pick(self) -> str | None:
        if not self._queue:
            return None
        id = next(iter(self._queue))
        self._queue.move_to_end(id)
        return id


def _require_id(id: str) -> None:
    if not id:
        raise ValueError("the ID of a backend must not be empty")
