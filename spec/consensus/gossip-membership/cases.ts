/** Timers and answers that belong to an earlier suspicion or probe. */
import { equal, holds, scenario, simulate, wire, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/consensus/gossip-membership/stub.ts";
import { options } from "./inputs.ts";

export function suspicionCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "of two nodes, n1 pauses for 1 s every 1.9 s, 12 times, and crashes at 25 s": () => {
      let story = scenario<never>(2, { healAt: 45_000, maxDown: 1 }).crash("n1", { at: 25_000 });
      for (let i = 0; i < 12; i += 1)
        story = story.pause("n1", { at: 500 + 1_900 * i, forMs: 1_000 });
      const { outputs, error } = simulate(story, createNode, { options });
      if (error !== undefined) throw error;
      const atMs = outputs.find(({ out }) => (out as Stub.Output).status === "faulty")?.at;
      holds(
        atMs !== undefined && atMs > 25_000,
        "when a node is first declared faulty",
        "within 20 s after the crash",
        atMs === undefined ? "never" : `at ${atMs} ms`,
      );
    },
  };
}

export function probeCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "the answer to n0's first ping comes late, while n0 pings another peer, which is silent":
      () => {
        for (const seed of [1, 2, 3]) {
          const n0 = wire(createNode, { nodes: 9, options, seed }).boot();
          while (n0.sent.length === 0 && n0.now < options.periodMs) n0.advance(1);
          const [first] = n0.sent;
          if (first === undefined) continue;
          const peer = wire(createNode, {
            nodes: 9,
            node: n0.nodeIds.indexOf(first.to),
            options,
          }).boot();
          peer.takeSent();
          const answers = peer.recv("n0", first.msg).sent.filter(({ to }) => to === "n0");
          n0.advance(options.periodMs);
          const second = n0.sent.find(
            ({ at, to }) => at === first.at + options.periodMs && to !== first.to,
          );
          // A random choice may fall on the same peer again.
          if (second === undefined) continue;
          for (const { msg } of answers) n0.recv(first.to, msg);
          const changes = n0.advance(options.periodMs).outputs.map(({ out }) => out as Stub.Output);
          equal(
            changes.find(({ node }) => node === second.to)?.status ?? "alive",
            "suspect",
            `${second.to} after that period, in which only ${first.to} answered`,
          );
        }
      },
  };
}
