/** Writes whose clients wait for as long as it takes. */
import { equal, scenario, simulate, within, type Scenario, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/leader-follower/stub.ts";

const WRITE: Stub.Request = { op: "write", key: "k", value: "a" };

/** Every write must be acknowledged between the two times. */
function acknowledges(
  createNode: typeof Stub.createNode,
  story: Scenario<Stub.Request>,
  [fromMs, toMs]: readonly [number, number],
  syncAcks = 1,
): void {
  const { history, error } = simulate(scenario(story, { healAt: toMs, settle: 50 }), createNode, {
    options: { syncAcks, retryMs: 100 },
    clientTimeoutMs: toMs,
  });
  if (error !== undefined) throw error;
  const writes = history.filter(({ input }) => (input as Stub.Request).op === "write");
  for (const [i, { output, told, returnedAt }] of writes.entries()) {
    const what = `the answer to write ${i + 1}, with ${story.nodes} nodes and syncAcks ${syncAcks}`;
    equal(output ?? told, { ok: true }, what);
    within(returnedAt, fromMs, toMs, `the time of ${what}`);
  }
}

export function waitingCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "exactly syncAcks followers can be reached: from the start, or only after 400 ms": () => {
      for (const nodes of [2, 3, 4, 5]) {
        for (let syncAcks = 1; syncAcks < nodes; syncAcks += 1) {
          const story = scenario<Stub.Request>(nodes)
            .partition([0, 1, 2, 3, 4].slice(0, syncAcks + 1), { forMs: 4_000 })
            .request(10, "n0", WRITE);
          acknowledges(createNode, story, [0, 320], syncAcks);
          acknowledges(createNode, story.partition("n1", { forMs: 400 }), [400, 3_700], syncAcks);
        }
      }
    },
    "the leader takes the same write 300 times while it is cut off for 100 ms": () => {
      const story = scenario<Stub.Request>(2)
        .partition("n0", { forMs: 100 })
        .requests(10, "n0", Array<Stub.Request>(300).fill(WRITE));
      acknowledges(createNode, story, [100, 10_400]);
    },
    "the leader takes a write while it is cut off for 70 s": () => {
      const story = scenario<Stub.Request>(2)
        .partition("n0", { forMs: 70_000 })
        .request(10, "n0", WRITE);
      acknowledges(createNode, story, [70_000, 73_300]);
    },
  };
}

export function repeatCases(createNode: typeof Stub.createNode): WorkedCases {
  return {
    "n1, cut off for 500 ms, is fenced, promoted and takes a write; then both commands are repeated":
      () => {
        const commands: Stub.Request[] = [
          { op: "fence", epoch: 2 },
          { op: "promote", epoch: 2 },
        ];
        const story = scenario<Stub.Request>(2)
          .partition("n1", { forMs: 500 })
          .requests(10, "n1", [...commands, WRITE, ...commands], { everyMs: 30 });
        acknowledges(createNode, story, [500, 3_800]);
      },
  };
}
