/** Scenarios, and the options that go with each cluster size. */
import { arbScenario, scenario } from "kata/harness";
import type { Options } from "../../../katas/load-balancing/failover-cluster/stub.ts";

const OPTIONS: Record<number, Options> = {
  2: { members: ["n1", "n0"], heartbeatMs: 100, missed: 2 },
  3: { members: ["n0", "n1", "n2"], heartbeatMs: 100, missed: 3 },
  4: { members: ["n2", "n0", "n3", "n1"], heartbeatMs: 50, missed: 4 },
  5: { members: ["n4", "n3", "n2", "n1", "n0"], heartbeatMs: 100, missed: 2 },
};

export const optionsOf = ({ nodes }: { nodes: number }): Options => OPTIONS[nodes]!;

export const stormy = arbScenario({
  nodes: [2, 3, 4, 5],
  profile: { like: "weather", length: 3_000, settle: 5_000 },
  faults: ["cut", "crash", "hold"],
  maxDown: (nodes) => nodes,
});

const begin = (nodes: number, healAt = 2_500) =>
  scenario<never, null>(nodes, { healAt, settle: 5_000, maxDown: nodes });

export const example = begin(3).partition("n0", { at: 1_050, forMs: 950 });
export const shortSplit = begin(2, 900).partition("n1", { at: 250, forMs: 450 });

export const stories = [
  example,
  begin(2).cut("all", "all", { forMs: 1_000 }),
  begin(5).cut("all", "all", { forMs: 1_000 }),
  begin(3).crash("n0", { at: 550, forMs: 1_000 }),
  begin(3, 40_000).crash("n0", { at: 35_000 }),
  // Only the old active node is left, and n2 knows that its epoch is over.
  begin(3).partition("n0", { at: 350, forMs: 600 }).crash("n1", { at: 900 }),
  // n2 has to remember an epoch that it only heard of.
  begin(3).crash("n0", { at: 350 }).crash("n1", { at: 900 }).crash("n2", { at: 900, forMs: 10 }),
  begin(2).crash("n1", { at: 250, forMs: 500 }).crash("n0", { at: 700 }),
  // n0 gets far ahead by rebooting alone. n1 steps down for that epoch, and must remember it.
  Array.from({ length: 55 }, (_, i) => 350 * (i + 1))
    .reduce(
      (story, at) => story.crash("n0", { at, forMs: 10 }),
      begin(2, 21_000).cut("all", "all", { forMs: 19_800 }),
    )
    .crash("n0", { at: 20_000 })
    .crash("n1", { at: 20_010, forMs: 10 }),
  // A heartbeat from the active node's earlier epoch arrives after its last one.
  begin(2)
    .delay("n1", "n0", { nth: 1, byMs: 670 })
    .crash("n1", { at: 410, forMs: 10 })
    .crash("n1", { at: 730 }),
  // n2 hears two rivals, reboots, and then hears only the lower one.
  begin(3)
    .cut("n0", "n1", { forMs: 600 })
    .cut("n1", "n0", { forMs: 600 })
    .crash("n1", { at: 550 })
    .crash("n2", { at: 650, forMs: 10 }),
  // The link flaps, and the roles swap each time.
  Array.from({ length: 20 }, (_, i) => 700 * (i + 1)).reduce(
    (story, at) => story.cut("all", "all", { at, forMs: 450 }),
    begin(2, 15_000),
  ),
  // n1 steps down for an epoch far above its own, and reboots before a second heartbeat.
  ...[1_540, 1_590].map((at) =>
    [350, 700, 1_050]
      .reduce(
        (story, rebootAt) => story.crash("n0", { at: rebootAt, forMs: 10 }),
        begin(2).cut("all", "all", { forMs: 1_500 }),
      )
      .crash("n0", { at })
      .crash("n1", { at, forMs: 10 }),
  ),
];
