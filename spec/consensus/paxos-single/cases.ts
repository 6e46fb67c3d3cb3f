/** Repeated values, several refusals, and one node in both roles. */
import { equal, holds, type Wire, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/paxos-single/stub.ts";
import { options } from "./proposer.ts";

type Node = Wire<Stub.Options>;

/** Clears the sent messages, and returns the first of this type. */
const take = (node: Node, type: Stub.Message["type"]): Stub.Message | undefined =>
  node
    .takeSent()
    .map(({ msg }) => msg as Stub.Message)
    .find((msg) => msg.type === type);

/** n0 proposes "v", n1 and n2 promise, and n1 accepts. Returns the ballot. */
function propose(node: Node): number {
  node.request({ type: "propose", value: "v" });
  const ballot = take(node, "prepare")?.ballot ?? 0;
  for (const peer of ["n1", "n2"]) node.recv(peer, { type: "promise", ballot, accepted: null });
  node.recv("n1", { type: "accepted", ballot });
  return ballot;
}

function acceptsAgain(node: Node, ballot: number, restarts: boolean): void {
  node.recv("n1", { type: "accept", ballot, value: "v" });
  if (restarts) node.crash().boot();
  node.recv("n2", { type: "prepare", ballot: ballot + 1 });
  equal(
    take(node, "promise"),
    { type: "promise", ballot: ballot + 1, accepted: { ballot, value: "v" } },
    `its next promise${restarts ? ", after a restart" : ""}`,
  );
}

export function acceptorCases(boot: (nodes: number) => Node): WorkedCases {
  return {
    'n0 accepts "v" in ballot 11, and again in ballot 31': () => {
      for (const restarts of [false, true]) {
        acceptsAgain(boot(3).recv("n1", { type: "accept", ballot: 11, value: "v" }), 31, restarts);
      }
    },
  };
}

export function decidedCases(boot: (nodes: number) => Node): WorkedCases {
  return {
    'n0 decides "v", and then accepts it again in a higher ballot': () => {
      for (const restarts of [false, true]) {
        const node = boot(3);
        acceptsAgain(node, propose(node) + 11, restarts);
      }
    },
  };
}

export function refusalCases(boot: (nodes: number) => Node): WorkedCases {
  return {
    "in a cluster of 5, n1 accepts n0's proposal; then n1, n2 and n3 each send a nack": () => {
      for (const leads of [
        [904, 24, 54],
        [24, 904, 54],
        [24, 54, 2 ** 32 + 8],
      ]) {
        const node = boot(5);
        const ballot = propose(node);
        const named = leads.map((lead) => ballot + lead);
        for (const [i, promised] of named.entries())
          node.recv(`n${i + 1}`, { type: "nack", ballot, promised });
        const next = take(node.advance(options.retryMax), "prepare")?.ballot ?? 0;
        holds(
          next > Math.max(...named),
          `n0's next ballot, after nacks that name ${named.join(", ")}`,
          "above them all",
          `${next || "none"}`,
        );
      }
    },
  };
}
