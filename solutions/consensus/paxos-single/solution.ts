import type { NodeContext, NodeHandlers } from "kata/kit";
import type {
  Message,
  Options,
  Output,
  Proposal,
  Request,
} from "../../../katas/consensus/paxos-single/stub.ts";

interface Round {
  readonly ballot: number;
  /** What each acceptor that promised had accepted. */
  readonly promises: Map<string, Proposal | null>;
  readonly accepts: Set<string>;
  /** This node's own wish, until a majority has promised. */
  value: string;
}

/*
 * Idea: before it proposes, a node has a majority promise to refuse lower ballots and report what they
 * have accepted. Any majority that chose a value shares a node with that one, so the proposer finds
 * the value, and proposes it again.
 *
 * Cost per ballot: two round trips, four messages per peer, and three storage writes per acceptor.
 * Invariant: once a value is chosen, every higher ballot proposes it.
 */
export function createNode(
  ctx: NodeContext<Message, Output>,
  { retryMin, retryMax }: Options,
): NodeHandlers<Message, Request> {
  const everyone = [ctx.id, ...ctx.peers];
  const majority = Math.floor(everyone.length / 2) + 1;
  let promised = ctx.storage.get<number>("promised") ?? 0;
  let accepted = ctx.storage.get<Proposal>("accepted") ?? null;
  /** The highest ballot that this node has used or heard of in a nack. */
  let highest = ctx.storage.get<number>("used") ?? 0;
  let round: Round | undefined;
  let decided: string | undefined;
  const waiting: string[] = [];

  function answer(msg: Extract<Message, { type: "prepare" | "accept" }>): Message {
    const { ballot } = msg;
    if (ballot < promised) return { type: "nack", ballot, promised };
    promised = ballot;
    ctx.storage.set("promised", promised);
    if (msg.type === "prepare") return { type: "promise", ballot, accepted };
    accepted = { ballot, value: msg.value };
    ctx.storage.set("accepted", accepted);
    return { type: "accepted", ballot };
  }

  function startRound(value: string): void {
    const tens = Math.floor(Math.max(highest, promised) / 10) + 1;
    const ballot = 10 * tens + Number(ctx.id.slice(1));
    highest = ballot;
    ctx.storage.set("used", ballot);
    round = { ballot, value, promises: new Map(), accepts: new Set() };
    ctx.setTimer(retryMin + ctx.random() * (retryMax - retryMin), "retry");
    for (const node of everyone) ctx.send(node, { type: "prepare", ballot });
  }

  function countPromise(own: Round, from: string, proposal: Proposal | null): void {
    // A ballot has one value, whatever later promises report.
    if (own.promises.size === majority) return;
    own.promises.set(from, proposal);
    if (own.promises.size < majority) return;
    const found = [...own.promises.values()].filter((it) => it !== null);
    own.value = found.sort((a, b) => b.ballot - a.ballot)[0]?.value ?? own.value;
    const { ballot, value } = own;
    for (const node of everyone) ctx.send(node, { type: "accept", ballot, value });
  }

  function countAccept(own: Round, from: string): void {
    own.accepts.add(from);
    if (own.accepts.size < majority) return;
    decided = own.value;
    round = undefined;
    ctx.emit({ type: "decide", value: decided });
    for (const ticket of waiting) ctx.reply(ticket, { decided });
  }

  return {
    onRequest(ticket, { value }) {
      if (decided !== undefined) return ctx.reply(ticket, { decided });
      waiting.push(ticket);
      if (round === undefined) startRound(value);
    },
    onTimer() {
      if (round !== undefined) startRound(round.value);
    },
    onMessage(from, msg) {
      if (msg.type === "prepare" || msg.type === "accept") return ctx.send(from, answer(msg));
      if (round?.ballot !== msg.ballot) return;
      if (msg.type === "nack") highest = Math.max(highest, msg.promised);
      else if (msg.type === "promise") countPromise(round, from, msg.accepted);
      else countAccept(round, from);
    },
  };
}
