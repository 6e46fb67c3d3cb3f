/** Late messages that must not undo what a node knows. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/raft-election/stub.ts";
import { boot, statusOf, timeOut } from "./single-node.ts";

export function lateRequestCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "n0 follows n1 in term 1, and then gets a late requestVote of that term": () => {
      for (const candidate of ["n1", "n2"]) {
        const node = boot(createNode, 3)
          .recv("n1", { type: "appendEntries", term: 1, leader: "n1" })
          .recv(candidate, { type: "requestVote", term: 1, candidate });
        equal(
          statusOf(node),
          { term: 1, role: "follower", leader: "n1" },
          `the status of n0, after a request from ${candidate}`,
        );
      }
    },
  };
}

export function lateRefusalCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "of 5 nodes, n1 and n2 each vote for n0 in term 2, and also refuse its late request of term 1":
      () => {
        for (const answers of [
          [true, false],
          [false, true],
        ]) {
          const node = boot(createNode, 5);
          timeOut(node);
          timeOut(node);
          for (const peer of ["n1", "n2"]) {
            for (const granted of answers) node.recv(peer, { type: "vote", term: 2, granted });
          }
          equal(
            statusOf(node).role,
            "leader",
            `the role of n0, after each answers ${answers.join(", then ")}`,
          );
        }
      },
  };
}
