/** One transaction on a network with bounded delays, where crashes are final. */
import fc from "fast-check";
import {
  enumerateCrashes,
  FOREVER,
  inSwarm,
  scenario,
  type Fault,
  type Scenario,
} from "kata/harness";
import type { Options } from "../../../katas/transactions/three-phase-commit/stub.ts";

type Setup = { maxDelayMs: number; votesNo: string[] };
export type Story = Scenario<never, Setup>;

export const optionsOf = ({ setup }: Story): Options => ({
  maxDelayMs: setup!.maxDelayMs,
  canCommit: (node) => !setup!.votesNo.includes(node),
});

function transaction(nodes: number, votesNo: string[] = [], maxDelayMs = 10, base = 5) {
  return scenario<never, Setup>(nodes, {
    healAt: 60 * maxDelayMs,
    settle: 101 * maxDelayMs,
    maxDown: nodes - 1,
    profile: { base, fifo: true },
    setup: { maxDelayMs, votesNo },
  });
}

export const withoutCrashes = fc
  .record({
    nodes: fc.constantFrom(2, 3, 4, 5, 6),
    seed: fc.nat(),
    maxDelayMs: inSwarm(fc.constantFrom(10, 50, 200), fc.integer({ min: 10, max: 200 })),
    speed: fc.constantFrom("fast", "mixed", "mixed", "slowest"),
    refusing: fc.nat(20),
  })
  .map(({ nodes, seed, maxDelayMs, speed, refusing }): Story => {
    const base = speed === "slowest" ? maxDelayMs : 1;
    const jitter = speed === "mixed" ? maxDelayMs - base : 0;
    const votesNo = refusing < nodes ? [`n${refusing}`] : [];
    const story = transaction(nodes, votesNo, maxDelayMs, base);
    return scenario(story, { seed, profile: { jitter } });
  });

/** A crash right after a decision, or after one of the sends of a node's first three broadcasts. */
const point = fc.option(fc.oneof(fc.constant(-1), fc.nat(14), fc.nat(14)), { freq: 4 });

export const withCrashes = fc
  .tuple(withoutCrashes, fc.array(point, { minLength: 6, maxLength: 6 }))
  .map(([story, points]): Story => {
    const faults = points.slice(0, story.nodes).flatMap((drawn, node): Fault[] => {
      if (drawn === null) return [];
      const [effect, nth] =
        drawn < 0 ? (["commit", 0] as const) : (["send", drawn % (3 * story.nodes - 3)] as const);
      return [{ kind: "crashOn", node, effect, nth, for: FOREVER }];
    });
    return { ...story, faults };
  });

/** Each node crashes after one of its first sends, or after it decides. */
function everyCrash(story: Story, nodes: number): Story[] {
  const range = {
    effects: ["send", "commit"] as const,
    upTo: 3 * story.nodes - 2,
    nodes,
    for: FOREVER,
  };
  return [...enumerateCrashes(story, range)]
    .filter(({ faults }) =>
      faults.every((it) => it.kind === "crashOn" && (it.effect === "send" || it.nth === 0)),
    )
    .toSorted((a, b) => a.faults.length - b.faults.length);
}

const names = ["n0", "n1", "n2"] as const;

export const refusals = names.flatMap((node) => [
  ...everyCrash(transaction(3, [node]), 1),
  transaction(3, [node]).crash(node),
]);

export const crashes = [
  ...names.map((node) => transaction(3).crash(node)),
  ...everyCrash(transaction(3), 2),
  transaction(6).crash([0, 1, 2, 3, 4]),
  transaction(6).crash([1, 2, 3, 4, 5]),
];

export const manyCrashes = everyCrash(transaction(4, [], 10, 10), 2);

export const slowest = [2, 3, 6].map((nodes) => transaction(nodes, [], 200, 200));

export const example = transaction(3).crashOn("n0", "send", { nth: 2 });

/** On the slowest network, n0, n1 and so on each crash after their n-th send, counted from 0. */
const cascade = (nodes: number, nths: number[]): Story =>
  nths.reduce(
    (story, nth, node) => story.crashOn(node, "send", { nth }),
    transaction(nodes, [], 50, 50),
  );

/** The first leader dies within its second broadcast, and several successors die too. */
export const cascades: Story[] = [5, 6, 7, 8].flatMap((first) =>
  [2, 3, 4].flatMap((successors) =>
    [1, 2, 3].map((nth) => cascade(6, [first, ...Array<number>(successors).fill(nth)])),
  ),
);
