/** Checks on n0 alone, with the spec playing its peers. */
import { calm, equal, holds, simulate, wire, within, type Wire } from "kata/harness";
import type * as Stub from "../../../katas/consensus/raft-election/stub.ts";
import { options, type TallyCase, type VoteCase } from "./inputs.ts";
import type { Setup } from "./model.ts";

type Node = Wire<Stub.Options>;
type Sent<Type> = { at: number; to: string; msg: Extract<Stub.Message, { type: Type }> };

/** Peers grant every pre-vote, so designs with PreVote pass too. */
const peers = (msg: unknown): unknown => {
  const { type, term } = msg as { type: string; term: number };
  return type === "preVote" ? { type: "preVoteReply", term, granted: true } : undefined;
};

export function boot(
  createNode: typeof Stub.createNode,
  nodes: number,
  seed = 1,
  own = options,
): Node {
  return wire(createNode, { nodes, options: own, seed, peers }).boot();
}

export function keepsItsVote(
  node: Node,
  { term: start, votesFor, crashAfter, hearsLeader }: VoteCase,
): void {
  if (crashAfter !== undefined) node.crashOn(...crashAfter);
  const { term, wasSent } =
    votesFor === "n0"
      ? voteForSelf(node, start)
      : { term: start, wasSent: grants(node, "n1", start) };
  if (crashAfter === undefined) equal(wasSent, true, `whether n0 votes for ${votesFor}`);
  if (wasSent && hearsLeader === true) {
    node.recv("n1", { type: "appendEntries", term, leader: "n1" });
    const past = `after a vote for ${votesFor} in term ${term} and a heartbeat from n1`;
    equal(grants(node, "n2", term), false, `whether n0 votes for n2 ${past}`);
  }
  let votedFor: string | undefined = wasSent ? votesFor : undefined;
  // A rival asks first: repeating the same vote would hide that it was forgotten.
  for (const candidate of votesFor === "n1" ? ["n2", "n1", "n2"] : ["n1", "n2", "n1"]) {
    if (node.isUp) node.crash();
    node.boot();
    const past = `after a vote for ${votedFor ?? "nobody"} in term ${term} and a crash`;
    if (wasSent) equal(statusOf(node).term, term, `the term of n0 ${past}`);
    const isGranted = grants(node, candidate, term);
    if (isGranted) votedFor ??= candidate;
    equal(isGranted, candidate === votedFor, `whether n0 votes for ${candidate} ${past}`);
  }
}

export function needsMajority(node: Node, { nodes, times, lostBefore }: TallyCase): void {
  const others = Array.from({ length: nodes - 1 }, (_, i) => `n${i + 1}`);
  const needed = Math.floor(nodes / 2);
  const granting = others.slice(0, needed);
  const vote = (from: string, term: number, granted: boolean): void => {
    for (let i = 0; i < times; i += 1) node.recv(from, { type: "vote", term, granted });
  };
  const leads = (term: number, what: string): void => {
    equal(
      node.outputs.map(({ out }) => out),
      [{ type: "leader", term }],
      `n0's outputs in a cluster of ${nodes}, ${what}`,
    );
  };
  if (nodes === 1) {
    node.advance(options.electionMax);
    return leads(1, "after its timeout");
  }
  timeOut(node);
  // It falls one vote short in term 1, with different voters than in term 2.
  if (lostBefore) for (const peer of others.slice(others.length + 1 - needed)) vote(peer, 1, true);
  if (lostBefore) timeOut(node);
  const term = lostBefore ? 2 : 1;
  if (lostBefore) for (const peer of others) vote(peer, 1, true);
  for (const peer of others.slice(needed)) vote(peer, term, false);
  for (const peer of granting.slice(1)) vote(peer, term, true);
  const had = `with ${needed} of the ${needed + 1} votes of term ${term} that it needs`;
  equal(node.outputs, [], `n0's outputs in a cluster of ${nodes}, ${had}`);
  equal(statusOf(node), { term, role: "candidate", leader: null }, `the status of n0, ${had}`);
  node.takeSent();
  vote(granting[0] ?? "", term, true);
  const beats = take(node, "appendEntries").filter(({ msg }) => msg.term === term);
  const told = new Set(beats.map(({ to }) => to));
  equal(told.size, others.length, "how many peers get an immediate heartbeat from a new leader");
  for (const peer of others) vote(peer, term, true);
  node.advance(3 * options.heartbeat);
  leads(term, `with votes from ${granting.join(", ")}`);
}

export function randomizesTimeouts(
  createNode: typeof Stub.createNode,
  { nodes, ...own }: Setup,
): void {
  // 200 uniform draws miss a sixth of the range with probability 6 (5/6)^200 = 1e-15.
  const node = boot(createNode, nodes, nodes, own);
  const sixths = new Set<number>();
  let last = 0;
  for (let round = 0; round < 200; round += 1) {
    const at = timeOut(node, own);
    const waited = at - last;
    last = at;
    const { electionMin: least, electionMax: most } = own;
    within(
      waited,
      least,
      most,
      `ms until an isolated n0 starts the election for term ${round + 1}`,
    );
    sixths.add(Math.min(5, Math.floor((6 * (waited - least)) / (most - least))));
  }
  equal(sixths.size, 6, "how many sixths of the range 200 timeouts cover");
  // A uniform timer fails one run with probability below 1e-5, and three of 40 below 1e-10.
  const waits = Array.from({ length: 40 }, (_, seed) =>
    calm({ nodes, lengthMs: 10 * own.electionMax, base: 10, seed }),
  ).filter((scenario) => simulate(scenario, createNode, { options: own }).outputs.length === 0);
  const ms = 10 * own.electionMax;
  within(waits.length, 0, 2, `runs out of 40 in which ${nodes} nodes find no leader in ${ms} ms`);
}

/** Moves n0 to `start` and lets it time out. Any requestVote it sends implies its own vote. */
function voteForSelf(node: Node, start: number): { term: number; wasSent: boolean } {
  node.recv("n1", { type: "appendReply", term: start, ok: false });
  if (!node.isUp) node.boot();
  const term = statusOf(node).term + 1;
  for (let ms = 0; node.isUp && ms < options.electionMax; ms += 1) {
    if (take(node.advance(1), "requestVote").length > 0) return { term, wasSent: true };
  }
  return { term, wasSent: false };
}

function grants(node: Node, candidate: string, term: number): boolean {
  node.takeSent();
  node.recv(candidate, { type: "requestVote", term, candidate });
  return take(node, "vote").some(({ msg }) => msg.granted && msg.term === term);
}

/** Advances the clock until n0 starts an election, and returns that time. */
export function timeOut(node: Node, { electionMax } = options): number {
  node.takeSent();
  for (let ms = 0; ms <= electionMax; ms += 1) {
    const [asked] = take(node.advance(ms === 0 ? 0 : 1), "requestVote");
    if (asked !== undefined) return asked.at;
  }
  const what = `what n0 does in term ${statusOf(node).term} when it receives nothing`;
  holds(false, what, `an election within ${electionMax} ms`, "no election");
  return node.now;
}

export function statusOf(node: Node): Stub.Status {
  return node.ask({ type: "status" }) as Stub.Status;
}

/** Clears the sent messages and returns those of one type. */
function take<Type extends Stub.Message["type"]>(node: Node, type: Type): Sent<Type>[] {
  return node.takeSent().filter(({ msg }) => (msg as Stub.Message).type === type) as Sent<Type>[];
}
