from __future__ import annotations

from typing import Literal, TypedDict

from kata_kit import NodeContext, NodeHandlers


class Request(TypedDict):
    type: Literal["leader"]


class Answer(TypedDict):
    leader: str | None


class Output(TypedDict):
    type: Literal["leader"]
    leader: str


def create_node(
    ctx: NodeContext, *, max_delay: int, heartbeat_every: int
) -> NodeHandlers:
    """
    Args:
        max_delay: Longest message delay, inclusive: 40 ms.
        heartbeat_every: 100 ms.
    """
    raise NotImplementedError("create_node")
