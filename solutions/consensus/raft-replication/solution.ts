import type { NodeContext, NodeHandlers } from "kata/kit";
import type {
  Entry,
  Message,
  Options,
  Output,
  Request,
} from "../../../katas/consensus/raft-replication/stub.ts";

type Of<Type> = Extract<Message, { type: Type }>;

interface Ballot {
  readonly term: number;
  readonly votedFor: string | null;
}

/** A leader's view of one peer. `next` is a guess at what to send; `match` is confirmed. */
interface Progress {
  next: number;
  match: number;
}

/*
 * Idea: a follower takes entries only after one that it shares with the leader, so logs that agree
 * on an entry agree on all before it. An entry of the leader's own term is committed once a majority
 * has it, because that majority then refuses every candidate without it.
 *
 * Cost per request: one write on each node, two messages per peer, and one round trip.
 * Invariants: every term, vote and entry that was sent was stored first. An applied entry is never
 * removed.
 */
class RaftNode implements NodeHandlers<Message, Request> {
  readonly #ctx: NodeContext<Message, Output>;
  readonly #options: Options;
  readonly #majority: number;
  #term: number;
  #votedFor: string | null;
  /** The entry with index i is at i - 1. */
  readonly #log: Entry[] = [];
  #role: "follower" | "candidate" | "leader" = "follower";
  #leader: string | null = null;
  #voters = new Set<string>();
  #timer = -1;
  readonly #progress = new Map<string, Progress>();
  /** Entries are applied as soon as they are committed, so one index serves for both. */
  #committed = 0;
  readonly #values = new Map<string, string>();
  /** Tickets, by the very entry that was made for them. Another entry may take its index. */
  readonly #waiting = new WeakMap<Entry, string>();

  constructor(ctx: NodeContext<Message, Output>, options: Options) {
    this.#ctx = ctx;
    this.#options = options;
    this.#majority = Math.floor((ctx.peers.length + 1) / 2) + 1;
    const ballot = ctx.storage.get<Ballot>("ballot");
    this.#term = ballot?.term ?? 0;
    this.#votedFor = ballot?.votedFor ?? null;
    for (;;) {
      const entry = ctx.storage.get<Entry>(`entry ${this.#log.length + 1}`);
      if (entry === undefined) break;
      this.#log.push(entry);
    }
  }

  onStart(): void {
    this.#awaitLeader();
  }

  onTimer(tag: string): void {
    if (tag === "heartbeat") this.#beat();
    else this.#startElection();
  }

  onRequest(ticket: string, command: Request): void {
    if (this.#role !== "leader") {
      return this.#ctx.reply(ticket, { error: "not-leader", leader: this.#leader });
    }
    const entry = { term: this.#term, command };
    this.#append(entry);
    this.#waiting.set(entry, ticket);
    this.#beat();
  }

  onMessage(from: string, msg: Message): void {
    if (msg.term > this.#term) this.#adopt(msg.term);
    if (msg.type === "requestVote") return this.#vote(msg);
    if (msg.type === "appendEntries") return this.#follow(msg);
    if (msg.term < this.#term) return;
    if (msg.type === "appendReply") this.#track(from, msg);
    else if (msg.granted) this.#count(from);
  }

  // The follower

  #follow(msg: Of<"appendEntries">): void {
    const { term, leader, prevLogIndex, prevLogTerm, entries, leaderCommit } = msg;
    const answer = (ok: boolean, matchIndex: number): void =>
      this.#ctx.send(leader, { type: "appendReply", term: this.#term, ok, matchIndex });
    if (term < this.#term) return answer(false, 0);
    this.#role = "follower";
    this.#leader = leader;
    this.#awaitLeader();
    if (this.#termAt(prevLogIndex) !== prevLogTerm) {
      return answer(false, Math.min(this.#log.length, prevLogIndex - 1));
    }
    this.#merge(prevLogIndex, entries);
    const matchIndex = prevLogIndex + entries.length;
    // Whatever follows matchIndex may be left over from a deposed leader.
    this.#commit(Math.min(leaderCommit, matchIndex));
    answer(true, matchIndex);
  }

  #merge(prevLogIndex: number, entries: readonly Entry[]): void {
    for (const [offset, entry] of entries.entries()) {
      const index = prevLogIndex + offset + 1;
      if (this.#termAt(index) === entry.term) continue;
      this.#removeFrom(index);
      this.#append(entry);
    }
  }

  // The leader

  #lead(): void {
    this.#role = "leader";
    this.#leader = this.#ctx.id;
    for (const peer of this.#ctx.peers) {
      this.#progress.set(peer, { next: this.#log.length + 1, match: 0 });
    }
    this.#ctx.emit({ type: "leader", term: this.#term });
    this.#beat();
  }

  #beat(): void {
    this.#arm(this.#options.heartbeat, "heartbeat");
    for (const peer of this.#ctx.peers) this.#replicate(peer);
  }

  #replicate(peer: string): void {
    const prevLogIndex = this.#progress.get(peer)!.next - 1;
    this.#ctx.send(peer, {
      type: "appendEntries",
      term: this.#term,
      leader: this.#ctx.id,
      prevLogIndex,
      prevLogTerm: this.#termAt(prevLogIndex)!,
      entries: this.#log.slice(prevLogIndex),
      leaderCommit: this.#committed,
    });
  }

  #track(peer: string, { ok, matchIndex }: Of<"appendReply">): void {
    if (this.#role !== "leader") return;
    const progress = this.#progress.get(peer)!;
    if (!ok) {
      progress.next = matchIndex + 1;
      return this.#replicate(peer);
    }
    progress.match = Math.max(progress.match, matchIndex);
    progress.next = progress.match + 1;
    const held = [this.#log.length, ...[...this.#progress.values()].map(({ match }) => match)];
    const onMajority = held.sort((a, b) => b - a)[this.#majority - 1]!;
    if (this.#termAt(onMajority) === this.#term) this.#commit(onMajority);
  }

  // The store

  #commit(index: number): void {
    while (this.#committed < index) {
      const entry = this.#log[this.#committed]!;
      const { command } = entry;
      this.#committed += 1;
      this.#ctx.emit({ type: "apply", index: this.#committed, command });
      if (command.type === "put") this.#values.set(command.key, command.value);
      const ticket = this.#waiting.get(entry);
      if (ticket === undefined) continue;
      const value = this.#values.get(command.key) ?? null;
      this.#ctx.reply(ticket, command.type === "put" ? { ok: true } : { value });
    }
  }

  // The log

  /** Undefined past the end of the log. */
  #termAt(index: number): number | undefined {
    return index === 0 ? 0 : this.#log[index - 1]?.term;
  }

  #append(entry: Entry): void {
    this.#log.push(entry);
    this.#ctx.storage.set(`entry ${this.#log.length}`, entry);
  }

  #removeFrom(index: number): void {
    while (this.#log.length >= index) {
      this.#ctx.storage.delete(`entry ${this.#log.length}`);
      this.#log.pop();
    }
  }

  // The election, which is new only where it looks at the log

  #vote({ term, candidate, lastLogIndex, lastLogTerm }: Of<"requestVote">): void {
    const ownTerm = this.#termAt(this.#log.length)!;
    const isBehind = (lastLogTerm - ownTerm || lastLogIndex - this.#log.length) < 0;
    const isFree = this.#votedFor === null || this.#votedFor === candidate;
    const granted = term === this.#term && isFree && !isBehind;
    if (granted) {
      this.#save({ term, votedFor: candidate });
      this.#awaitLeader();
    }
    this.#ctx.send(candidate, { type: "vote", term: this.#term, granted });
  }

  #startElection(): void {
    const candidate = this.#ctx.id;
    this.#save({ term: this.#term + 1, votedFor: candidate });
    this.#role = "candidate";
    this.#leader = null;
    this.#voters = new Set([candidate]);
    this.#awaitLeader();
    const last = { lastLogIndex: this.#log.length, lastLogTerm: this.#termAt(this.#log.length)! };
    for (const peer of this.#ctx.peers) {
      this.#ctx.send(peer, { type: "requestVote", term: this.#term, candidate, ...last });
    }
  }

  #count(voter: string): void {
    if (this.#role !== "candidate") return;
    this.#voters.add(voter);
    if (this.#voters.size >= this.#majority) this.#lead();
  }

  #adopt(term: number): void {
    this.#save({ term, votedFor: null });
    if (this.#role === "leader") this.#awaitLeader();
    this.#role = "follower";
    this.#leader = null;
  }

  #awaitLeader(): void {
    const { electionMin, electionMax } = this.#options;
    this.#arm(electionMin + this.#ctx.random() * (electionMax - electionMin), "election");
  }

  #arm(ms: number, tag: string): void {
    this.#ctx.cancelTimer(this.#timer);
    this.#timer = this.#ctx.setTimer(ms, tag);
  }

  #save(ballot: Ballot): void {
    this.#term = ballot.term;
    this.#votedFor = ballot.votedFor;
    this.#ctx.storage.set("ballot", ballot);
  }
}

export function createNode(
  ctx: NodeContext<Message, Output>,
  options: Options,
): NodeHandlers<Message, Request> {
  return new RaftNode(ctx, options);
}
