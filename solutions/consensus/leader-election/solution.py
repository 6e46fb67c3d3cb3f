"""The bully election.

A node without a leader asks the nodes above it. If none responds within a round trip, it is the
highest, and announces itself to those below. If one does, it waits for an announcement, with a
timeout in case that node crashes too. Silence proves a crash only because delays are bounded.

Cost: at most n - 1 messages per heartbeat, and O(n^2) per election.
"""

from typing import Literal, TypedDict

from kata_kit import NodeContext, NodeHandlers, NodeId


class Request(TypedDict):
    type: Literal["leader"]


class Answer(TypedDict):
    leader: str | None


class Output(TypedDict):
    type: Literal["leader"]
    leader: str


class Message(TypedDict):
    type: Literal["election", "alive", "leader"]


class BullyNode(NodeHandlers):
    def __init__(self, ctx: NodeContext, max_delay: int, heartbeat_every: int) -> None:
        self._ctx = ctx
        self._above = [peer for peer in ctx.peers if peer > ctx.id]
        self._below = [peer for peer in ctx.peers if peer < ctx.id]
        self._heartbeat_every = heartbeat_every
        self._round_trip = 2 * max_delay + 1  # Just longer than any response can take.
        self._leader: NodeId | None = None
        self._emitted: NodeId | None = None
        self._timer: int | None = None

    def on_start(self) -> None:
        self._elect()

    def on_request(self, ticket: str, request: Request) -> None:
        self._ctx.reply(ticket, Answer(leader=self._leader))

    def on_timer(self, tag: str) -> None:
        if tag == "elect":
            self._elect()
        else:
            self._lead()

    def on_message(self, sender: NodeId, message: Message) -> None:
        match message["type"]:
            case "election":
                # No need to start an election here: this node has its own timer.
                self._ctx.send(sender, Message(type="alive"))
            case "alive" if self._leader is None:
                # Time for the sender to ask those above it, and for the news to arrive.
                self._reset_timer(2 * self._round_trip, "elect")
            # An announcement from below the current leader is stale.
            case "leader" if self._leader is None or sender >= self._leader:
                self._follow(sender)
                self._reset_timer(self._heartbeat_every + self._round_trip, "elect")

    def _elect(self) -> None:
        self._leader = None
        if not self._above:
            self._lead()
            return
        self._reset_timer(self._round_trip, "lead")
        for peer in self._above:
            self._ctx.send(peer, Message(type="election"))

    def _lead(self) -> None:
        """Starts or continues leading: a heartbeat is a repeated announcement."""
        self._follow(self._ctx.id)
        self._reset_timer(self._heartbeat_every, "lead")
        for peer in self._below:
            self._ctx.send(peer, Message(type="leader"))

    def _follow(self, leader: NodeId) -> None:
        self._leader = leader
        if leader != self._emitted:
            self._emitted = leader
            self._ctx.emit(Output(type="leader", leader=leader))

    def _reset_timer(self, ms: int, tag: str) -> None:
        """Exactly one timer runs at any time, so every wait has a timeout."""
        if self._timer is not None:
            self._ctx.cancel_timer(self._timer)
        self._timer = self._ctx.set_timer(ms, tag)


def create_node(ctx: NodeContext, *, max_delay: int, heartbeat_every: int) -> NodeHandlers:
    return BullyNode(ctx, max_delay, heartbeat_every)
