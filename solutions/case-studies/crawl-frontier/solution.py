"""Only a host's best page can be next, so hosts compete, not pages. Each host has a heap of pages.
A host with work waits in `_resting` until its time has come, and then offers its best page in
`_ready`. heapq cannot move an entry, so a better page is a new offer, and the old one is skipped.

Cost: amortized O(log n) per call.
"""

from __future__ import annotations

import heapq
from collections import defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple, Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^14. It never steps back."""
        ...


class _Page(NamedTuple):
    """The best page sorts first."""

    negated_priority: int
    order: int
    url: str
    host_name: str


@dataclass
class _Host:
    pages: list[_Page] = field(default_factory=list)
    free_at_ms: int = 0
    is_busy: bool = False
    # Its entry in `_ready`, while it is free.
    offer: _Page | None = None


class Frontier:
    def __init__(self, *, clock: Clock, delay_ms: int) -> None:
        _require_int("delay_ms", delay_ms, 0, 10**10)
        self._clock = clock
        self._delay_ms = delay_ms
        self._seen: set[str] = set()
        self._hosts: defaultdict[str, _Host] = defaultdict(_Host)
        self._fetching: dict[str, str] = {}
        self._resting: list[tuple[int, str]] = []
        self._ready: list[_Page] = []

    def add(self, url: str, priority: int) -> bool:
        _require_int("priority", priority, 0, 9)
        scheme, _, name, path = url.partition("#")[0].split("/", 3)
        name = name.lower()
        url = f"{scheme.lower()}//{name}/{path}"
        if url in self._seen:
            return False
        self._seen.add(url)
        host = self._hosts[name]
        if not host.pages and not host.is_busy:
            heapq.heappush(self._resting, (host.free_at_ms, name))
        page = _Page(-priority, len(self._seen), url, name)
        heapq.heappush(host.pages, page)
        if host.offer is not None and page < host.offer:
            self._offer_best(host)
        return True

    def next(self) -> str | None:
        self._catch_up()
        if not self._ready:
            return None
        page = heapq.heappop(self._ready)
        host = self._hosts[page.host_name]
        heapq.heappop(host.pages)
        host.offer = None
        host.is_busy = True
        self._fetching[page.url] = page.host_name
        return page.url

    def done(self, url: str, asked_ms: int = 0) -> bool:
        _require_int("asked_ms", asked_ms, 0, 10**10)
        name = self._fetching.pop(url, None)
        if name is None:
            return False
        host = self._hosts[name]
        host.is_busy = False
        host.free_at_ms = self._clock.now() + max(self._delay_ms, asked_ms)
        if host.pages:
            heapq.heappush(self._resting, (host.free_at_ms, name))
        return True

    def next_at(self) -> int | None:
        now_ms = self._catch_up()
        if self._ready:
            return now_ms
        return self._resting[0][0] if self._resting else None

    def _offer_best(self, host: _Host) -> None:
        host.offer = host.pages[0]
        heapq.heappush(self._ready, host.offer)

    def _catch_up(self) -> int:
        """Wakes the hosts that have rested, skips outdated offers, and returns the time."""
        now_ms = self._clock.now()
        while self._resting and self._resting[0][0] <= now_ms:
            _, name = heapq.heappop(self._resting)
            self._offer_best(self._hosts[name])
        while self._ready and self._ready[0] is not self._hosts[self._ready[0].host_name].offer:
            heapq.heappop(self._ready)
        return now_ms


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
