/** Cluster-wide rules: at most one leader per term, and eventually a stable one. */
import { equal, holds, onOutputs, type Invariant, type Run } from "kata/harness";
import { electionSafety } from "kata/harness/check";
import type * as Stub from "../../../katas/consensus/raft-election/stub.ts";
import { ELECTED_MS, HEAL_MS } from "./inputs.ts";

export const oneLeader = onOutputs(electionSafety<Stub.Output>(({ term }, node) => [term, node]));

const WHEN = `${ELECTED_MS - HEAL_MS} ms after the last fault`;

export const knowsLeader: Invariant = {
  name: `every node knows a leader ${WHEN}`,
  on: ["reply"],
  start:
    () =>
    ({ at, node, data }) => {
      const { term, role, leader } = data as Stub.Status;
      if (at < ELECTED_MS || leader !== null) return undefined;
      return `${node} answers that it is a ${role} in term ${term} and knows no leader`;
    },
};

export const noLateLeader: Invariant = {
  name: `no new leader more than ${WHEN}`,
  on: ["emit"],
  start:
    () =>
    ({ at, node, data }) =>
      at > ELECTED_MS ? `${node} becomes leader of term ${(data as Stub.Output).term}` : undefined,
};

/** For runs without faults. */
export const oneLeaderAtAll: Invariant = {
  name: "one leader in 10 s without faults",
  on: ["emit"],
  start: () => {
    let first: string | undefined;
    return ({ at, node, data }) => {
      const { term } = data as Stub.Output;
      if (first !== undefined) return `${node} becomes leader of term ${term}; ${first}`;
      first = `${node} has led term ${term} since ${at} ms`;
      return undefined;
    };
  },
};

/** All nodes agree on a leader 10 s after the last fault, and still do 3 s later. */
export function staysElected({ history, outputs, isUp }: Run): void {
  // Shrinking may have removed every request.
  if (history.length === 0) return;
  const elected = outputs.findLast(({ at }) => at <= ELECTED_MS);
  if (elected === undefined) return holds(false, `who leads ${WHEN}`, "a node", "nobody ever did");
  const { term } = elected.out as Stub.Output;
  const leader = elected.node;
  equal(isUp(leader) ? "up" : "down", "up", `the last leader, ${leader} of term ${term}, ${WHEN}`);
  for (const { node, output, calledAt } of history) {
    if (!isUp(node)) continue;
    const expected = { term, role: node === leader ? "leader" : "follower", leader };
    equal(output, expected, `what ${node} answers ${calledAt - HEAL_MS} ms after the last fault`);
  }
}
