from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Literal, TypedDict

from kata_kit import NodeContext, NodeHandlers, NodeId


class GetRequest(TypedDict):
    op: Literal["get"]
    key: str


class PutRequest(TypedDict):
    op: Literal["put"]
    key: str
    value: str


class LocalRequest(TypedDict):
    op: Literal["local"]
    key: str


Request = GetRequest | PutRequest | LocalRequest


class ValueReply(TypedDict):
    ok: Literal[True]
    value: str | None


class OkReply(TypedDict):
    ok: Literal[True]


class ErrorReply(TypedDict):
    error: Literal["unavailable"]


# `get` and `local` return a `value`, None if there is none.
Reply = ValueReply | OkReply | ErrorReply


def create_node(
    ctx: NodeContext,
    *,
    n: int,
    r: int,
    w: int,
    preference: Callable[[str], Sequence[NodeId]],
    timeout_ms: int,
    retry_ms: int,
) -> NodeHandlers:
    """
    Args:
        n: Replicas per key.
        r: Read quorum, 1 to `n`.
        w: Write quorum, 1 to `n`.
        preference: Lists all nodes; the first `n` are the key's replicas.
        timeout_ms: Counted from a request's arrival.
    """
    raise NotImplementedError("create_node")
