/** Scenarios built around one specific failure. */
import { scenario, type ScenarioBuilder } from "kata/harness";
import type { Request } from "../../../katas/consensus/leader-election/stub.ts";

type Story = ScenarioBuilder<Request>;

const ask: Request = { type: "leader" };

/** Ends 1 s after `healAt`, by asking every node, so that silent ones are checked too. */
function story(nodes: number, { base = 1, healAt = 400 } = {}): Story {
  const settings = { healAt, settle: 1_000, maxDown: nodes - 1 };
  return scenario<Request>(nodes, { ...settings, profile: { base, shuffleTies: true } }).request(
    healAt + 980,
    "all",
    ask,
  );
}

/** The run that `kata debug --trace` shows. */
export const example = scenario<Request>(3, { healAt: 760, profile: { base: 10 } })
  .crash("n2", { at: 250 })
  .request(740, "n0", ask);

export const coldStart = story(3);

/** The leader is back after the next node has taken over. */
export const leaderReturns = story(3).crash("n2", { forMs: 262 });

export const failOvers = [
  story(3).crash("n2", { at: 300 }),
  story(3).crash("n2"),
  story(4).crash(["n2", "n3"]),
  leaderReturns,
  // The leader is gone, and the nodes between n0 and it are left to notice.
  story(5).crash("n4", { forMs: 400 }).crash("n0", { forMs: 1 }),
  // The lowest comes back, and must say again whom it follows.
  story(3).crash("n0", { at: 1, forMs: 399 }),
  // The leader crashes after settling, or much later.
  story(3, { base: 10, healAt: 1_001 }).crash("n2", { at: 1_000 }),
  story(3, { healAt: 60_001 }).crash("n2", { at: 60_000 }),
  // Every leader crashes in turn, until only n0 is left.
  [6, 5, 4, 3, 2, 1].reduce(
    (before, node) => before.crash(node, { at: 1_200 * (7 - node) }),
    story(7, { healAt: 7_201 }),
  ),
  // The last of 40 failovers must be as quick as the first.
  Array.from({ length: 39 }, (_, i) => 300 + 1_500 * i).reduce(
    (before, at) => before.crash("n1", { at, forMs: 1_200 }),
    story(2, { healAt: 59_001 }).crash("n1", { at: 59_000 }),
  ),
  // The 40th boot of a node must be as quick as the first.
  ...[0, 1].map((node) =>
    Array.from({ length: 39 }, (_, i) => 100 * (i + 1)).reduce(
      (before, at) => before.crash(node, { at, forMs: 50 }),
      story(2, { healAt: 3_951 }),
    ),
  ),
  // The next in line boots as the leader crashes, and may lead before n0 misses a heartbeat.
  ...[3, 23, 43, 63, 83].map((lateMs) =>
    story(3, { healAt: 1_100 })
      .crash("n1", { at: 500, forMs: 501 + lateMs })
      .crash("n2", { at: 1_000 + lateMs }),
  ),
  // The next in line crashes too, at any moment of the election.
  ...Array.from({ length: 16 }, (_, i) =>
    story(3, { base: 10, healAt: 1_500 })
      .crash("n2", { at: 1_010 })
      .crash("n1", { at: 1_100 + 25 * i }),
  ),
  // The higher nodes crash during the first election of n0, after a cold start or a restart.
  ...[15, 45, 75].flatMap((afterMs) => [
    story(3, { base: 10 }).crash("n2").crash("n1", { at: afterMs }),
    story(2, { base: 10 })
      .crash("n0", { at: 200, forMs: 115 })
      .crash("n1", { at: 315 + afterMs }),
  ]),
];

/** The leader dies after half of its announcement, or returns just as the others time out. */
export const halfAnnounced = [
  story(3).crashOn("n2", "send", { forMs: 82 }),
  story(3).crashOn("n2", "send", { nth: 1, forMs: 181 }),
];

/** A heartbeat of n1 is on its way when n2 comes back. */
export const lateHeartbeat = story(3, { base: 40, healAt: 500 }).crash("n2", { forMs: 420 });

export const comebacks = [1, 40].flatMap((base) => [
  // A former leader has come back as a follower, and is next in line.
  story(3, { base, healAt: 5_001 })
    .crash("n2", { at: 1_000, forMs: 2_000 })
    .crash("n1", { at: 2_000, forMs: 2_000 })
    .crash("n2", { at: 5_000 }),
  // A follower restarts twice between two heartbeats.
  ...[1_001, 1_031, 1_081].map((at) =>
    story(2, { base, healAt: 1_100 })
      .crash("n0", { at, forMs: 1 })
      .crash("n0", { at: at + 6, forMs: 1 }),
  ),
]);

/** n0 restarts, at any moment between two heartbeats, and only one other node of 7 is up. */
export const loneLeaders = [1, 2, 3, 4, 5, 6].flatMap((leader) =>
  [0, 17, 34, 51, 68, 85].map((lateMs) =>
    story(7, { healAt: 1_200 })
      .crash([1, 2, 3, 4, 5, 6].filter((node) => node !== leader))
      .crash("n0", { at: 1_000, forMs: 1 + lateMs }),
  ),
);

export const longRuns = [
  story(3, { healAt: 20_000 }),
  // The leader is down for a little longer than it takes to settle.
  story(3, { base: 0, healAt: 20_000 }).crash("n2", { forMs: 1_163 }),
];

export const questions = [
  ...halfAnnounced,
  // Before the node has said anything.
  story(3).request(0, "n0", ask),
  // When it comes back, while the leader that it had is gone.
  story(3, { base: 0 }).crash("n2").crash("n0", { at: 1, forMs: 1 }).request(47, "n0", ask),
  // Long after the leader has come back.
  story(3, { base: 0 }).crash("n2", { at: 1, forMs: 262 }).request(1_300, "n0", ask),
  // Repeatedly, in a settled cluster.
  story(3, { base: 20 }).requests(1_000, "n0", [ask, ask, ask, ask], { everyMs: 50 }),
  // After more than 1,024 heartbeats.
  story(3, { healAt: 110_000 }).request(110_000, "n0", ask),
  // While one heartbeat takes all of `maxDelay`, after others that took no time.
  ...[11, 12, 13].map((nth) =>
    story(2, { base: 0, healAt: 1_300 })
      .delay("n1", "n0", { nth, byMs: 40 })
      .requests(1_109, "n0", [ask, ask, ask, ask], { everyMs: 10 }),
  ),
];

/** Long enough to count messages for 10 s after settling. */
export const idle = [3, 7].flatMap((nodes) => {
  const healthy = story(nodes, { healAt: 11_000 });
  return [healthy, healthy.crash(nodes - 1, { at: 1_000 })];
});
