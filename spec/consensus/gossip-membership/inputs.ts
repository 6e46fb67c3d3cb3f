/**
 * Scenarios with few faults each. The deadlines leave random choices room: the chance that 5 live
 * nodes of 9 do not ping a dead one in 50 periods is (7/8)^250, below 1e-14.
 */
import fc from "fast-check";
import { scenario, type Scenario, type ScenarioBuilder } from "kata/harness";

export const options = { periodMs: 200, pingTimeoutMs: 60, helpers: 2, suspectMs: 4_000 };
export const PAUSES_END_MS = 2_000;
const DEADLINE_MS = 20_000;

type Story = ScenarioBuilder<never, null>;
type Drawn = { a: number; b: number; at: number };

function begin(nodes: number, healAt: number, settle = 0, seed = 1, base = 5): Story {
  return scenario<never, null>(nodes, { healAt, settle, seed, maxDown: nodes, profile: { base } });
}

/** A calm cluster with two different nodes of it and an instant, for `add` to make faults from. */
function clusters(
  sizes: number[],
  time: { healAt: number; settle?: number },
  add: (story: Story, drawn: Drawn) => Story,
): fc.Arbitrary<Scenario<never, null>> {
  const base = fc.constantFrom(5, 1, 15);
  return fc
    .tuple(fc.constantFrom(...sizes), fc.nat(), base, fc.nat(8), fc.nat(7), fc.nat(1_000))
    .map(([nodes, seed, baseMs, first, step, at]) => {
      const [a, b] = [first % nodes, (first + 1 + (step % (nodes - 1))) % nodes];
      return add(begin(nodes, time.healAt, time.settle, seed, baseMs), { a, b, at });
    });
}

export const example = begin(3, 3_000).pause("n2", { at: 450, forMs: 800 });

export const calm = clusters([2, 3, 9], { healAt: 5_000 }, (story) => story);
export const calmStories = [
  begin(9, 5_000),
  scenario(begin(2, 220_000), { healAt: 220_000, limits: { events: 100_000 } }),
];

export const crashes = clusters([3, 2, 5], { healAt: 1_001, settle: DEADLINE_MS }, (story, drawn) =>
  story.crash(drawn.a, { at: drawn.at }),
);
export const crashStories = [
  begin(3, 501, DEADLINE_MS).crash(["n1", "n2"], { at: 500 }),
  begin(9, 501, DEADLINE_MS).crash([0, 1, 2, 8], { at: 500 }),
  begin(2, 30_001, DEADLINE_MS).crash("n1", { at: 30_000 }),
];

export const cuts = clusters([3, 4, 9], { healAt: 6_000 }, (story, { a, b, at }) =>
  story.cut(a, b, { at, forMs: 5_000 }),
);

export const pauses = clusters([3, 2, 5, 9], { healAt: 8_000 }, (story, { a, at }) =>
  story.pause(a, { at, forMs: 1_000 }),
);

/** What a node sent before it died arrives while it is suspect, or when it is faulty. */
export const lastWords = clusters([3, 4], { healAt: 9_000 }, (story, { a, b, at }) =>
  story.hold(a, b, { forMs: 3_000 + at * 5 }).crash(a, { at: 1_500 }),
);
/** A rumor about n0 arrives long after it was refuted. */
export const lateRumors = [1, 2, 3].map((seed) =>
  begin(4, 9_000, 0, seed).pause("n0", { at: 500, forMs: 1_000 }).hold(1, 2, { forMs: 8_000 }),
);

const absence = { healAt: 8_001, settle: DEADLINE_MS };
export const absences = fc.oneof(
  clusters([2, 3, 5], absence, (story, { a, at }) => story.crash(a, { at, forMs: 7_000 })),
  clusters([2, 3, 5], absence, (story, { a, at }) => story.pause(a, { at, forMs: 7_000 })),
  clusters([3, 5], absence, (story, { a, b, at }) => story.partition([a, b], { at, forMs: 7_000 })),
);
export const absenceStories = [
  begin(2, 8_000, DEADLINE_MS).partition("n1", { at: 500, forMs: 7_000 }),
  // The restarted node has forgotten that it was at incarnation 1.
  begin(2, 9_000, DEADLINE_MS)
    .pause("n1", { at: 500, forMs: 1_000 })
    .crash("n1", { at: 2_500, forMs: 6_000 }),
  // A node that has cleared its name can still die.
  begin(3, 3_001, DEADLINE_MS).pause("n1", { at: 500, forMs: 1_000 }).crash("n1", { at: 3_000 }),
  // n0 misses a refutation and hears of the next suspicion, from a node that then dies too.
  ...[1, 2, 3].map((seed) =>
    begin(3, 4_401, DEADLINE_MS, seed)
      .pause("n2", { at: 500, forMs: 1_000 })
      .cut("all", "n0", { at: 1_450, forMs: 2_200 })
      .crash("n2", { at: 2_400 })
      .crash("n1", { at: 4_400 }),
  ),
  begin(2, 80_000, DEADLINE_MS).partition("n1", { at: 500, forMs: 79_000 }),
];
