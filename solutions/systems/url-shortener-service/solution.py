"""A link is read through three layers: this instance's memory, the shared cache, the table."""

import asyncio
import itertools
import json
import string
from collections.abc import Awaitable, Callable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from typing import Protocol, TypedDict, TypeVar

from kata_kit import Change, Infra, hash32

T = TypeVar("T")

ALPHABET = string.digits + string.ascii_letters
LOCAL_TTL_MS = 1_500  # Well under the 3 s for which a removed link may linger.
SHARED_TTL_MS = 300_000
LEASE_TTL_MS = 5_000
RETRY_SECONDS = 0.2
SAVE_CLICKS_SECONDS = 1


@dataclass(frozen=True)
class NewLink:
    request_id: str
    url: str
    alias: str | None = None
    tracked: bool = False


class Service(Protocol):
    async def create(self, link: NewLink) -> str | None: ...

    async def resolve(self, *, code: str) -> str | None: ...

    async def remove(self, *, code: str) -> None: ...

    async def clicks(self, *, code: str) -> int: ...


class Link(TypedDict):
    owner: str
    url: str | None  # A removed link keeps its row, so that its code is never given out again.
    tracked: bool


class Shortener:
    def __init__(self, infra: Infra) -> None:
        self._infra = infra
        self._reads: dict[str, asyncio.Task[Link | None]] = {}
        self._clicks = ClickCounter(infra)

    async def create(self, link: NewLink) -> str | None:
        # A retry tries the same codes in the same order, and so finds the row that it wrote.
        for code in [link.alias] if link.alias else codes_for(link.request_id):
            if await self._claim(code, link):
                return code
        return None

    async def resolve(self, *, code: str) -> str | None:
        link = await self._read_through_memory(code)
        if link is None or link["url"] is None:
            return None
        if link["tracked"]:
            self._clicks.count(code)
        return link["url"]

    async def remove(self, *, code: str) -> None:
        link = await self._read_table(code)
        if link is None:
            return
        await self._infra.db.write(f"link:{code}", [Change("", json.dumps({**link, "url": None}))])
        try:
            await self._infra.cache.delete(f"link:{code}")
        except Exception:
            await self._infra.queue.send(code)  # The queue keeps trying.

    async def clicks(self, *, code: str) -> int:
        return await self._clicks.total(code)

    async def on_message(self, body: str) -> None:
        await self._infra.cache.delete(f"link:{body}")

    async def _claim(self, code: str, new: NewLink) -> bool:
        """Whether the code now belongs to this request. The conditional write is the only lock."""
        row = json.dumps(Link(owner=new.request_id, url=new.url, tracked=new.tracked))
        if await self._infra.db.write(f"link:{code}", [Change("", row, expect=None)]):
            return True
        link = await self._read_table(code)
        return link is not None and link["owner"] == new.request_id

    async def _read_through_memory(self, code: str) -> Link | None:
        """Keeps each read for a moment, from when it starts: a crowd of misses then shares one."""
        if code not in self._reads:
            self._reads[code] = asyncio.create_task(self._read_through_cache(code))
            self._infra.scheduler.after(LOCAL_TTL_MS, lambda: self._reads.pop(code))
            return await self._reads[code]
        with suppress(Exception):
            if link := await self._reads[code]:
                return link
        # That read may have started before the link was created, so its "not found" proves nothing.
        return await self._read_through_cache(code)

    async def _read_through_cache(self, code: str) -> Link | None:
        """A miss leaves a lease in the cache, and fills it only if the lease is still there.

        A removal in between deletes the lease, so the old link cannot come back.
        """
        cache, key = self._infra.cache, f"link:{code}"
        lease = f"lease {self._infra.random.next()}"
        try:
            [cached] = await cache.get([key])
            if cached is not None and not cached.startswith("lease"):
                return parse_link(cached)
            await cache.set(key, lease, ttl_ms=LEASE_TTL_MS)
        except Exception:
            return await self._read_table(code)
        if link := await self._read_table(code):
            with suppress(Exception):
                await cache.set(key, json.dumps(link), ttl_ms=SHARED_TTL_MS, expect=lease)
        return link

    async def _read_table(self, code: str) -> Link | None:
        return parse_link(await self._infra.db.get(f"link:{code}", ""))


class ClickCounter:
    """Each instance saves its own running total, so a repeated save counts nothing twice."""

    def __init__(self, infra: Infra) -> None:
        self._db = infra.db
        self._instance = infra.instance
        self._unsaved: dict[str, int] = {}
        self._savers: dict[str, asyncio.Task[None]] = {}

    def count(self, code: str) -> None:
        self._unsaved[code] = self._unsaved.get(code, 0) + 1
        if code not in self._savers:
            self._savers[code] = asyncio.create_task(self._keep_saving(code))

    async def total(self, code: str) -> int:
        return sum(int(row.value) for row in await self._db.range(f"clicks:{code}", limit=200))

    async def _keep_saving(self, code: str) -> None:
        """Runs for as long as clicks keep coming. An idle link then takes no memory."""
        partition = f"clicks:{code}"
        total = int(await until_done(self._db.get, partition, self._instance) or 0)
        while code in self._unsaved:
            total += self._unsaved.pop(code)
            await until_done(self._db.write, partition, [Change(self._instance, str(total))])
            await asyncio.sleep(SAVE_CLICKS_SECONDS)
        del self._savers[code]


def codes_for(request_id: str) -> Iterator[str]:
    """One 32-bit hash would be half full at 2 billion links. Seven characters hold 3.5 trillion."""
    for seed in itertools.count(step=2):
        number = hash32(request_id, seed) << 32 | hash32(request_id, seed + 1)
        yield "".join(ALPHABET[number // 62**place % 62] for place in range(7))


def parse_link(row: str | None) -> Link | None:
    return None if row is None else json.loads(row)


async def until_done(call: Callable[..., Awaitable[T]], *args: object) -> T:
    while True:
        try:
            return await call(*args)
        except Exception:
            await asyncio.sleep(RETRY_SECONDS)


def create_service(infra: Infra) -> Service:
    return Shortener(infra)
