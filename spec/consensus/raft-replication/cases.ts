/** Long logs, late refusals, and keys and values of every kind. */
import { equal, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/raft-replication/stub.ts";
import { appendOf, appliedBy, boot, options, putOf, take } from "./model.ts";
import { elect } from "./takeover.ts";

const confirms = (matchIndex: number): Stub.Message => ({
  type: "appendReply",
  term: 2,
  ok: true,
  matchIndex,
});

export function longLogCases(subject: typeof Stub): WorkedCases {
  return {
    "n0 gets 999 entries, restarts, and hears that all are committed": () => {
      const log = Array<number>(999).fill(1);
      const node = boot(subject)
        .recv("n1", appendOf(1, log))
        .crash()
        .boot()
        .recv("n1", appendOf(1, log, 999, 999));
      equal(appliedBy(node).length, 999, "the number of entries that it applies");
    },
  };
}

export function lateRefusalCases(subject: typeof Stub): WorkedCases {
  return {
    "n1 confirms all 3 entries of n0; then an old refusal arrives, and n1 confirms them again":
      () => {
        const node = boot(subject);
        elect(node, 2, [1, 1]);
        node.request(putOf(3, 2));
        node
          .recv("n1", confirms(3))
          .recv("n1", { ...confirms(0), ok: false })
          .recv("n1", confirms(3))
          .takeSent();
        const beats = take(node.advance(options.heartbeat), "appendEntries");
        equal(
          beats.flatMap(({ entries }) => entries),
          [],
          "the entries of the next heartbeat, given that nothing confirmed is resent (rule 8)",
        );
      },
  };
}

export function clientCases(subject: typeof Stub): WorkedCases {
  return {
    "n0 leads, and one confirmation commits a get, a put and a get for each of 45 keys": () => {
      const texts = ["a", "A", "", "0", "1", "01", "null", " a ", "a=b", "é"];
      const keys = [...texts, ...Array.from({ length: 35 }, (_, i) => `k${i}`)];
      const node = boot(subject);
      elect(node, 2, []);
      const asked = keys.map((key, i) => {
        const value = texts[(i + 1) % texts.length]!;
        const requests: Stub.Request[] = [
          { type: "get", key },
          { type: "put", key, value },
          { type: "get", key },
        ];
        return { key, value, tickets: requests.map((request) => node.request(request)) };
      });
      node.recv("n1", confirms(3 * keys.length));
      for (const { key, value, tickets } of asked) {
        equal(
          tickets.map((ticket) => node.answerTo(ticket)),
          [{ value: null }, { ok: true }, { value }],
          `the replies for ${JSON.stringify(key)}`,
        );
      }
    },
  };
}
