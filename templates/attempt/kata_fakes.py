"""A small cluster and a small datacenter for example tests. The grader's are far less kind."""

from __future__ import annotations

import asyncio
import itertools
import json
import math
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from typing import Any, Generic, TypeVar

from kata_kit import (
    MISSING,
    Change,
    FreeFormat,
    Infra,
    Missing,
    NodeContext,
    NodeHandlers,
    NodeId,
    NodeStorage,
    Row,
    Scheduler,
    SeededRandom,
    VirtualScheduler,
)

T = TypeVar("T")
Service = TypeVar("Service")


# Clusters


class FakeCluster:
    """The nodes `n0`, `n1`, ... on a network that delivers every message after 5 ms."""

    def __init__(self, create_node: Callable[[NodeContext], NodeHandlers], *, nodes: int) -> None:
        self.ids = [f"n{i}" for i in range(nodes)]
        self.scheduler = VirtualScheduler()
        self.random = SeededRandom(1)
        self.outputs: dict[NodeId, list[FreeFormat]] = {node: [] for node in self.ids}
        self.replies: dict[str, FreeFormat] = {}
        self._create_node = create_node
        self._storage = {node: _Storage() for node in self.ids}
        self._contexts: dict[NodeId, _Context] = {}
        self._handlers: dict[NodeId, NodeHandlers] = {}
        self._tickets = itertools.count()
        for node in self.ids:
            self.boot(node)

    def boot(self, node: NodeId) -> None:
        self._contexts[node] = _Context(self, node, self._storage[node])
        self._handlers[node] = self._create_node(self._contexts[node])
        self.notify(node, "on_start")

    def crash(self, node: NodeId) -> None:
        """The node loses its memory and timers, and keeps its storage."""
        del self._handlers[node]
        for cancel in self._contexts[node].timers.values():
            cancel()

    def wait(self, ms: int) -> None:
        self.scheduler.advance_sync(ms)

    def ask(self, node: NodeId, request: FreeFormat, *, within_ms: int = 2_000) -> FreeFormat:
        """Sends a client's request, lets `within_ms` pass, and returns the reply."""
        ticket = f"t{next(self._tickets)}"
        self.notify(node, "on_request", ticket, _copy(request))
        self.wait(within_ms)
        if ticket not in self.replies:
            raise AssertionError(f"{node} did not reply to {request} within {within_ms} ms")
        return self.replies[ticket]

    def notify(self, node: NodeId, handler: str, *args: object) -> None:
        """Calls a handler, if the node is up and has it."""
        if handle := getattr(self._handlers.get(node), handler, None):
            handle(*args)


class _Context:
    def __init__(self, cluster: FakeCluster, node: NodeId, storage: NodeStorage) -> None:
        self.id = node
        self.peers = [peer for peer in cluster.ids if peer != node]
        self.storage = storage
        self.timers: dict[int, Callable[[], None]] = {}
        self._cluster = cluster

    def now(self) -> int:
        return self._cluster.scheduler.now()

    def random(self) -> float:
        return self._cluster.random.next()

    def send(self, to: NodeId, msg: FreeFormat) -> None:
        if to not in self._cluster.ids:
            raise ValueError(f"there is no node {to!r}")
        sent = _copy(msg)
        self._cluster.scheduler.after(
            0 if to == self.id else 5, lambda: self._cluster.notify(to, "on_message", self.id, sent)
        )

    def set_timer(self, ms: float, tag: str) -> int:
        timer = len(self.timers) + 1
        self.timers[timer] = self._cluster.scheduler.after(
            math.ceil(ms), lambda: self._cluster.notify(self.id, "on_timer", tag)
        )
        return timer

    def cancel_timer(self, timer: int) -> None:
        if timer in self.timers:
            self.timers[timer]()

    def reply(self, ticket: str, value: FreeFormat) -> None:
        if ticket in self._cluster.replies:
            raise ValueError(f"the ticket {ticket!r} was already answered")
        self._cluster.replies[ticket] = _copy(value)

    def emit(self, out: FreeFormat) -> None:
        self._cluster.outputs[self.id].append(_copy(out))


class _Storage:
    def __init__(self) -> None:
        self._values: dict[str, FreeFormat] = {}

    def get(self, key: str) -> FreeFormat:
        return _copy(self._values.get(key))

    def set(self, key: str, value: FreeFormat) -> None:
        self._values[key] = _copy(value)

    def delete(self, key: str) -> None:
        self._values.pop(key, None)

    def keys(self) -> list[str]:
        return list(self._values)


def _copy(value: FreeFormat) -> FreeFormat:
    return json.loads(json.dumps(value))


# Services


class FakeDatacenter(Generic[Service]):
    """Instances of a service that share a table, a cache, a queue and a bus.

    Create it in an async test. Time passes only in `run` and `wait`. Unlike in a grade, the
    instances share their module's variables, and replicas do not lag.
    """

    _TIMEOUT_MS = 2_000
    _STEP_MS = 10

    def __init__(self, create_service: Callable[[Infra], Service], *, instances: int = 2) -> None:
        self.scheduler = VirtualScheduler(1_700_000_000_000)
        self.instances: list[Service] = []
        self.db = _Db()
        self.cache = _Cache(self.scheduler)
        self.queue = _Queue(self.instances)
        self.bus = _Bus()
        self.instances.extend(create_service(self._infra(i)) for i in range(instances))

    async def run(self, request: Awaitable[T]) -> T:
        """Lets time pass until the request is answered, and returns the answer."""
        answer = asyncio.ensure_future(request)
        for _ in range(self._TIMEOUT_MS // self._STEP_MS):
            await self.wait(self._STEP_MS)
            if answer.done():
                return answer.result()
        raise AssertionError(f"the request was not answered within {self._TIMEOUT_MS} ms")

    async def wait(self, ms: int) -> None:
        await self.scheduler.advance(ms)

    def _infra(self, index: int) -> Infra:
        absent: Any = _Absent()
        return Infra(
            db=self.db,
            cache=self.cache,
            queue=self.queue,
            bus=self.bus,
            blobs=absent,
            log=absent,
            provider=absent,
            scheduler=self.scheduler,
            random=SeededRandom(index),
            instance=f"i{index}",
        )


class _Absent:
    def __getattr__(self, name: str) -> object:
        raise AttributeError("example tests have no blobs, log or provider: use kata grade")


class _Part:
    calls = 0
    is_down = False

    async def _call(self) -> None:
        self.calls += 1
        # Other requests run meanwhile, as they would during a real call.
        await asyncio.sleep(0)
        if self.is_down:
            raise ConnectionError("the call was refused")


class _Db(_Part):
    def __init__(self) -> None:
        self._partitions: defaultdict[str, dict[str, str]] = defaultdict(dict)

    async def get(self, partition: str, key: str, *, replica: bool = False) -> str | None:
        await self._call()
        return self._partitions[partition].get(key)

    async def range(
        self,
        partition: str,
        *,
        limit: int,
        after: str | None = None,
        reverse: bool = False,
        replica: bool = False,
    ) -> list[Row]:
        await self._call()
        return [
            Row(key, value)
            for key, value in sorted(self._partitions[partition].items(), reverse=reverse)
            if after is None or (key < after if reverse else key > after)
        ][:limit]

    async def write(self, partition: str, changes: Sequence[Change]) -> bool:
        await self._call()
        rows = self._partitions[partition]
        if any(change.expect not in (MISSING, rows.get(change.key)) for change in changes):
            return False
        for change in changes:
            if change.value is None:
                rows.pop(change.key, None)
            else:
                rows[change.key] = change.value
        return True

    async def add(self, partition: str, key: str, amount: int) -> int:
        await self._call()
        rows = self._partitions[partition]
        total = int(rows.get(key, 0)) + amount
        rows[key] = str(total)
        return total


class _Cache(_Part):
    def __init__(self, scheduler: Scheduler) -> None:
        self._scheduler = scheduler
        self._entries: dict[str, tuple[str, int]] = {}

    async def get(self, keys: Sequence[str]) -> list[str | None]:
        await self._call()
        return [self._value(key) for key in keys]

    async def set(
        self, key: str, value: str, *, ttl_ms: int, expect: str | None | Missing = MISSING
    ) -> bool:
        await self._call()
        if expect not in (MISSING, self._value(key)):
            return False
        self._entries[key] = (value, self._scheduler.now() + ttl_ms)
        return True

    async def delete(self, key: str) -> None:
        await self._call()
        self._entries.pop(key, None)

    def _value(self, key: str) -> str | None:
        value, expires_ms = self._entries.get(key, (None, 0))
        return value if self._scheduler.now() < expires_ms else None


class _Queue(_Part):
    def __init__(self, instances: Sequence[Any]) -> None:
        self._instances = instances
        self._deliveries: list[asyncio.Task[None]] = []

    async def send(self, body: str, *, delay_ms: int = 0) -> None:
        await self._call()
        self._deliveries.append(asyncio.create_task(self._deliver(body, delay_ms)))

    async def _deliver(self, body: str, delay_ms: int) -> None:
        await asyncio.sleep(delay_ms / 1000)
        for instance in itertools.cycle(self._instances):
            try:
                await instance.on_message(body)
                return
            except Exception:
                await asyncio.sleep(1)


class _Bus(_Part):
    def __init__(self) -> None:
        self._listeners: defaultdict[str, dict[object, Callable[[str], object]]] = defaultdict(dict)

    async def publish(self, channel: str, body: str) -> None:
        await self._call()
        for listener in self._listeners[channel].values():
            asyncio.get_running_loop().call_soon(listener, body)

    async def subscribe(
        self, channel: str, listener: Callable[[str], object]
    ) -> Callable[[], None]:
        await self._call()

        def unsubscribe() -> None:
            self._listeners[channel].pop(unsubscribe, None)

        self._listeners[channel][unsubscribe] = listener
        return unsubscribe
