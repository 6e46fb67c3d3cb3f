"""Time, randomness and hashing that a test can control, and the types that katas share.

The grader uses its own copy of this file, so changing this one has no effect on a grade.
"""

from __future__ import annotations

import asyncio
import enum
import itertools
import math
import struct
from collections.abc import Callable, Sequence
from contextvars import Context
from dataclasses import dataclass
from typing import Any, Final, Protocol, TypeAlias

Json: TypeAlias = None | bool | int | float | str | list["Json"] | dict[str, "Json"]
"""Plain JSON data."""

FreeFormat: TypeAlias = Any
"""A message whose format is up to you. It must still be JSON data."""


class Missing(enum.Enum):
    """The default of an argument for which None has a meaning of its own."""

    MISSING = enum.auto()

    def __repr__(self) -> str:
        return "MISSING"


MISSING: Final = Missing.MISSING


# Time


class Clock(Protocol):
    def now(self) -> int:
        """The current time in ms. It may step back: see the kata's rules."""


class Scheduler(Clock, Protocol):
    def after(self, delay_ms: int, callback: Callable[[], object]) -> Callable[[], None]:
        """Calls `callback` once, `delay_ms` from now. Equal due times run in call order.

        The returned function cancels it. Canceling after it ran has no effect.
        """


class VirtualClock:
    """A clock that moves only when it is set or advanced."""

    def __init__(self, start_ms: int = 0) -> None:
        self.readings = 0
        self._now_ms = start_ms

    def now(self) -> int:
        self.readings += 1
        return self._now_ms

    def set(self, now_ms: int) -> None:
        self._now_ms = now_ms

    def advance(self, ms: int) -> None:
        """Moves by `ms`. A negative step goes back."""
        self._now_ms += ms


class VirtualScheduler:
    """A scheduler whose time moves only when it is advanced.

    As in the grader, `asyncio.sleep` and asyncio's timeouts run on its time too.
    """

    _MAX_CALLBACKS = 100_000
    _TURNS_TO_SETTLE = 50

    def __init__(self, start_ms: int = 0) -> None:
        self._now_ms = start_ms
        self._order = itertools.count()
        self._timers: dict[tuple[int, int], Callable[[], object]] = {}
        self._take_over_loop()

    def now(self) -> int:
        return self._now_ms

    @property
    def pending(self) -> int:
        """The number of callbacks that have neither run nor been canceled."""
        return len(self._timers)

    def after(self, delay_ms: int, callback: Callable[[], object]) -> Callable[[], None]:
        if delay_ms < 0 or delay_ms % 1 != 0:
            raise ValueError(f"delay_ms must be an integer >= 0, got {delay_ms}")
        timer = (self._now_ms + int(delay_ms), next(self._order))
        self._timers[timer] = callback

        def cancel() -> None:
            self._timers.pop(timer, None)

        return cancel

    async def advance(self, ms: int) -> None:
        """Advances by `ms`, and runs every callback and task that becomes ready on the way."""
        end_ms = self._now_ms + ms
        await self._run_until(end_ms)
        self._now_ms = end_ms

    def advance_sync(self, ms: int) -> None:
        """Like `advance`, for code that has no tasks."""
        end_ms = self._now_ms + ms
        while self._run_next(end_ms):
            pass
        self._now_ms = end_ms

    async def run_until_idle(self) -> None:
        """Advances until nothing is pending."""
        await self._run_until(math.inf)

    async def _run_until(self, end_ms: float) -> None:
        self._take_over_loop()
        for _ in range(self._MAX_CALLBACKS):
            # asyncio does not tell whether a task is ready, so each gets plenty of turns.
            for _ in range(self._TURNS_TO_SETTLE):
                await asyncio.sleep(0)
            if not self._run_next(end_ms):
                return
        raise RuntimeError(f"still busy after {self._MAX_CALLBACKS} callbacks")

    def _run_next(self, end_ms: float) -> bool:
        timer = min(self._timers, default=None)
        if timer is None or timer[0] > end_ms:
            return False
        self._now_ms = timer[0]
        self._timers.pop(timer)()
        return True

    def _take_over_loop(self) -> None:
        try:
            loop: Any = asyncio.get_running_loop()
        except RuntimeError:
            return
        loop.time = lambda: self._now_ms / 1000
        loop.call_at = self._call_at
        # Otherwise, asyncio reports every jump in time as a slow callback.
        loop.slow_callback_duration = math.inf

    def _call_at(
        self,
        when: float,
        callback: Callable[..., object],
        *args: object,
        context: Context | None = None,
    ) -> asyncio.TimerHandle:
        loop = asyncio.get_running_loop()
        handle = _TimerHandle(when, callback, args, loop, context)
        handle.cancel_timer = self.after(
            max(0, round(when * 1000) - self._now_ms),
            lambda: loop.call_soon(callback, *args, context=context),
        )
        return handle


class _TimerHandle(asyncio.TimerHandle):
    cancel_timer: Callable[[], None]

    def cancel(self) -> None:
        self.cancel_timer()
        super().cancel()


# Randomness and hashing

_MASK = 0xFFFFFFFF


class Random(Protocol):
    def next(self) -> float:
        """A number in [0, 1)."""


class SeededRandom:
    """The same seed gives the same numbers (mulberry32). Not cryptographic."""

    def __init__(self, seed: int) -> None:
        self._state = seed & _MASK

    def next(self) -> float:
        state = self._state = (self._state + 0x6D2B79F5) & _MASK
        mixed = (state ^ state >> 15) * (state | 1) & _MASK
        mixed ^= (mixed + (mixed ^ mixed >> 7) * (mixed | 61)) & _MASK
        return (mixed ^ mixed >> 14) / 2**32

    def below(self, limit: int) -> int:
        """An integer in [0, limit)."""
        return int(self.next() * limit)


Hash32: TypeAlias = Callable[[str, int], int]
"""A uniform hash of a text and a seed: an integer in [0, 2**32)."""


def hash32(text: str, seed: int) -> int:
    """MurmurHash3 x86_32 of the UTF-8 bytes of `text`: an integer in [0, 2**32).

    Unlike the built-in `hash`, it is the same in every process. An unpaired surrogate hashes
    like U+FFFD.
    """
    try:
        data = text.encode()
    except UnicodeEncodeError:
        data = text.encode("utf-16", "surrogatepass").decode("utf-16", "replace").encode()
    blocks_end = len(data) & ~3
    state = seed & _MASK
    for (block,) in struct.iter_unpack("<I", data[:blocks_end]):
        state ^= _scramble(block)
        state = ((state << 13 | state >> 19) * 5 + 0xE6546B64) & _MASK
    state ^= _scramble(int.from_bytes(data[blocks_end:], "little")) ^ len(data)
    state = (state ^ state >> 16) * 0x85EBCA6B & _MASK
    state = (state ^ state >> 13) * 0xC2B2AE35 & _MASK
    return state ^ state >> 16


def _scramble(block: int) -> int:
    mixed = block * 0xCC9E2D51 & _MASK
    return (mixed << 15 | mixed >> 17) * 0x1B873593 & _MASK


# Services


@dataclass(frozen=True)
class Change:
    """One change to a row."""

    key: str
    value: str | None
    """None deletes the row."""
    expect: str | None | Missing = MISSING
    """The value that the row must have now, or None if it must be absent."""


@dataclass(frozen=True)
class Row:
    key: str
    value: str


class Db(Protocol):
    """A durable table. A partition lives on one shard and sorts its rows by key."""

    async def get(self, partition: str, key: str, *, replica: bool = False) -> str | None:
        """The row's value. A replica lags behind."""

    async def range(
        self,
        partition: str,
        *,
        limit: int,
        after: str | None = None,
        reverse: bool = False,
        replica: bool = False,
    ) -> list[Row]:
        """Up to `limit` rows, at most 200, above the key `after`, or below it with `reverse`."""

    async def write(self, partition: str, changes: Sequence[Change]) -> bool:
        """Up to 100 changes, all or nothing. Returns False if an expectation fails."""

    async def add(self, partition: str, key: str, amount: int) -> int:
        """Adds to the integer in a row, which starts at 0, and returns the sum."""


class Cache(Protocol):
    """A cache that all instances share. It may be down, and restarts empty."""

    async def get(self, keys: Sequence[str]) -> list[str | None]: ...

    async def set(
        self, key: str, value: str, *, ttl_ms: int, expect: str | None | Missing = MISSING
    ) -> bool:
        """Returns False if the key does not hold `expect`. None expects it to be absent."""

    async def delete(self, key: str) -> None: ...


class Queue(Protocol):
    """Durable jobs: at least once, in any order."""

    async def send(self, body: str, *, delay_ms: int = 0) -> None:
        """The message is delivered again and again until a call of `on_message` returns."""


class Bus(Protocol):
    """Publish and subscribe: at most once, in any order, to those subscribed at that moment."""

    async def publish(self, channel: str, body: str) -> None: ...

    async def subscribe(
        self, channel: str, listener: Callable[[str], object]
    ) -> Callable[[], None]:
        """Returns the function that unsubscribes."""


class Infra(Protocol):
    """All that an instance of a service can reach.

    Keys and names are printable ASCII, up to 256 characters. Values are strings of up to 16,384.
    Any call may raise an exception, and a write that raised one may still have happened.
    """

    db: Db
    cache: Cache
    queue: Queue
    bus: Bus
    scheduler: Scheduler
    """Milliseconds since 1970, the same on every instance. A crash cancels its timers."""
    random: Random
    instance: str
    """A name that is new at every boot."""


# Clusters

NodeId: TypeAlias = str
"""Nodes are `n0`, `n1`, ...; clients are `c0`, `c1`, ..."""


class NodeStorage(Protocol):
    """A node's key-value store, which survives crashes. Values are JSON data."""

    def get(self, key: str) -> FreeFormat:
        """A copy of the value, or None."""

    def set(self, key: str, value: FreeFormat) -> None: ...

    def delete(self, key: str) -> None: ...

    def keys(self) -> list[str]:
        """In the order in which they were first set."""


class NodeContext(Protocol):
    """A node's only access to the world. All values are JSON data, and are copied, never shared."""

    id: NodeId
    peers: list[NodeId]
    """Every other node, ascending. It never changes."""
    storage: NodeStorage

    def now(self) -> int:
        """The local clock in ms. Faults can make it drift or jump."""

    def random(self) -> float:
        """A number in [0, 1). Each node gets a different sequence on each boot."""

    def send(self, to: NodeId, msg: FreeFormat) -> None:
        """Fire and forget. A message to the node itself always arrives, after 0 ms.

        Raises ValueError for a node that does not exist.
        """

    def set_timer(self, ms: float, tag: str) -> int:
        """Calls `on_timer(tag)` once, after `ms` of true time (rounded up), and returns an ID.

        A crash cancels the timer. Raises ValueError unless 0 <= ms <= 3,600,000.
        """

    def cancel_timer(self, timer: int) -> None:
        """Has no effect on a timer that is unknown or has fired."""

    def reply(self, ticket: str, value: FreeFormat) -> None:
        """Answers a client's request, now or later.

        Raises ValueError for a ticket that belongs to another node or was already answered.
        """

    def emit(self, out: FreeFormat) -> None:
        """Emits an output, which is how the outside world observes this node."""


class NodeHandlers:
    """A node's behavior: override what you need. Handlers are not async, and run one at a time."""

    def on_start(self) -> None:
        """Called after each boot, including the first."""

    def on_message(self, sender: NodeId, msg: FreeFormat, /) -> None:
        """Called with what another node passed to `send`."""

    def on_timer(self, tag: str, /) -> None:
        """Called when a timer from `set_timer` fires."""

    def on_request(self, ticket: str, request: FreeFormat, /) -> None:
        """Handles a client's request. Answer it with `reply(ticket, ...)`."""
