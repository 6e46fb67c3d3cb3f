"""A leaderless store: any node coordinates, and the highest version wins.

A get queries all replicas and returns the newest of the first r responses. A put runs the same
query, picks a higher version, sends the value to all replicas and waits for w. Before sending, it
stores a hint, which is resent until every replica has acknowledged it.

Cost: at most 2n messages per get and 4n per put, plus read repairs and resent hints.
"""

import itertools
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any, Literal, TypedDict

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


class Entry(TypedDict):
    counter: int
    put: str  # Unique, so it breaks ties between equal counters.
    value: str | None


NO_ENTRY = Entry(counter=0, put="", value=None)


def version(entry: Entry) -> tuple[int, str]:
    return entry["counter"], entry["put"]


class Hint(TypedDict):
    key: str
    entry: Entry
    missing: list[NodeId]


@dataclass
class Operation:
    ticket: str
    request: GetRequest | PutRequest
    replicas: Sequence[NodeId]
    found: dict[NodeId, Entry] = field(default_factory=dict)
    stored: set[NodeId] = field(default_factory=set)
    is_answered: bool = False


@dataclass
class QuorumNode(NodeHandlers):
    ctx: NodeContext
    r: int
    w: int
    replicas_of: Callable[[str], Sequence[NodeId]]
    timeout_ms: int
    retry_ms: int

    def on_start(self) -> None:
        storage = self.ctx.storage
        boot = (storage.get("boot") or 0) + 1
        storage.set("boot", boot)
        self._ids = (f"{self.ctx.id}.{boot}.{count}" for count in itertools.count(1))
        # Kept until the timeout, even after the reply, for read repair.
        self._operations: dict[str, Operation] = {}
        self._hints: dict[str, Hint] = {
            name.removeprefix("hint "): storage.get(name)
            for name in storage.keys()
            if name.startswith("hint ")
        }
        self.ctx.set_timer(self.retry_ms, "retry")

    def on_request(self, ticket: str, request: Request) -> None:
        key = request["key"]
        if request["op"] == "local":
            self.ctx.reply(ticket, {"ok": True, "value": self._held(key)["value"]})
            return
        op = next(self._ids)
        operation = self._operations[op] = Operation(ticket, request, self.replicas_of(key))
        self.ctx.set_timer(self.timeout_ms, op)
        for replica in operation.replicas:
            self._send(replica, type="read", op=op, key=key)

    def on_message(self, sender: NodeId, message: dict[str, Any]) -> None:
        match message:
            case {"type": "read", "op": op, "key": key}:
                self._send(sender, type="found", op=op, entry=self._held(key))
            case {"type": "found", "op": op, "entry": entry}:
                self._on_found(op, sender, entry)
            case {"type": "store", "op": op, "key": key, "entry": entry}:
                self._keep(key, entry)
                self._send(sender, type="stored", op=op)
            case {"type": "stored", "op": op}:
                self._on_stored(op, sender)
            case {"type": "repair", "key": key, "entry": entry}:
                self._keep(key, entry)

    def on_timer(self, tag: str) -> None:
        if tag != "retry":
            self._answer(self._operations.pop(tag), {"error": "unavailable"})
            return
        for op in list(self._hints):
            if op not in self._operations:  # A running put has only just sent its value.
                self._send_hint(op)
        self.ctx.set_timer(self.retry_ms, "retry")

    def _on_found(self, op: str, replica: NodeId, entry: Entry) -> None:
        operation = self._operations.get(op)
        if operation is None or replica in operation.found:
            return
        request, found = operation.request, operation.found
        found[replica] = entry
        newest = max(found.values(), key=version)
        if request["op"] == "get" and len(found) >= self.r:
            self._answer(operation, {"ok": True, "value": newest["value"]})
            self._repair(request["key"], found, newest)
        elif request["op"] == "put" and len(found) == self.r:
            new = Entry(counter=newest["counter"] + 1, put=op, value=request["value"])
            self._save_hint(op, Hint(key=request["key"], entry=new, missing=[*operation.replicas]))
            self._send_hint(op)

    def _repair(self, key: str, found: dict[NodeId, Entry], newest: Entry) -> None:
        for replica, entry in found.items():
            if version(entry) < version(newest):
                found[replica] = newest
                self._send(replica, type="repair", key=key, entry=newest)

    def _on_stored(self, op: str, replica: NodeId) -> None:
        if hint := self._hints.get(op):
            hint["missing"] = [node for node in hint["missing"] if node != replica]
            self._save_hint(op, hint)
        if operation := self._operations.get(op):
            operation.stored.add(replica)
            if len(operation.stored) >= self.w:
                self._answer(operation, {"ok": True})

    def _save_hint(self, op: str, hint: Hint) -> None:
        if hint["missing"]:
            self._hints[op] = hint
            self.ctx.storage.set(f"hint {op}", hint)
        else:
            del self._hints[op]
            self.ctx.storage.delete(f"hint {op}")

    def _send_hint(self, op: str) -> None:
        hint = self._hints[op]
        for replica in hint["missing"]:
            self._send(replica, type="store", op=op, key=hint["key"], entry=hint["entry"])

    def _held(self, key: str) -> Entry:
        return self.ctx.storage.get(f"data {key}") or NO_ENTRY

    def _keep(self, key: str, entry: Entry) -> None:
        if version(entry) > version(self._held(key)):
            self.ctx.storage.set(f"data {key}", entry)

    def _answer(self, operation: Operation, reply: Reply) -> None:
        if not operation.is_answered:
            operation.is_answered = True
            self.ctx.reply(operation.ticket, reply)

    def _send(self, to: NodeId, **message: object) -> None:
        """A coordinator that is a replica too needs no network to reach itself."""
        if to == self.ctx.id:
            self.on_message(to, message)
        else:
            self.ctx.send(to, message)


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
    return QuorumNode(ctx, r, w, lambda key: preference(key)[:n], timeout_ms, retry_ms)
