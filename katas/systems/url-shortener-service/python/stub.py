from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol

from kata_kit import Infra


@dataclass(frozen=True)
class NewLink:
    # The same in every retry. Letters and digits.
    request_id: str
    url: str
    # The code that the user wants: 1 to 20 letters and digits.
    alias: str | None = None
    # Whether its clicks are counted. Ignore it unless your rules mention clicks.
    tracked: bool = False


class Service(Protocol):
    async def create(self, link: NewLink) -> str | None:
        """Returns the link's code, or `None` if the alias is taken."""
        ...

    async def resolve(self, *, code: str) -> str | None:
        """Returns the URL, or `None`."""
        ...

    async def remove(self, *, code: str) -> None: ...

    async def clicks(self, *, code: str) -> int: ...

    # Only if you use the queue.
    # async def on_message(self, body: str) -> None: ...


def create_service(infra: Infra) -> Service:
    """Runs whenever an instance boots."""
    raise NotImplementedError("create_service")
