/** Hashes, nodes, keys and scripts. The score is left free, so there is no model. */
import fc from "fast-check";
import {
  arg,
  awkward,
  call,
  type Domain,
  inSwarm,
  plainKeys,
  type ScriptOptions,
  scripts,
} from "kata/harness";
import { hash32 } from "kata/kit";

export type Member = readonly [node: string, weight: number];

type Hash = (text: string) => number;
export const seeded =
  (seed: number): Hash =>
  (text) =>
    hash32(text, seed);
export const HASHES = {
  good: seeded(0),
  /** Two values only: ties everywhere. */
  coin: (text) => hash32(text, 0) % 2,
  constant: () => 7,
} satisfies Record<string, Hash>;
export const hashes = fc.constantFrom("good", "coin", "constant") as fc.Arbitrary<
  keyof typeof HASHES
>;

export interface Setup {
  readonly hash: keyof typeof HASHES;
  /** The rude caller leaves functions alone, so `odd-names` replaces the hash itself. */
  readonly caller?: "replaces options.hash";
}

/** Their order is the same in every locale. */
const NAMES = ["a", "b", "c", "d", "n1", "n10"];
const WEIGHTS = [2, 1, 1.5, 0.75, 3, 10, 1 / 16, 1_024];
const anyWeight = awkward.count(4, 49 * 1_024).map((n) => n / 49);

// Rankings differ from key to key, so shrinking needs several plain keys to choose from.
export const askedKeys = fc.oneof(
  { withCrossShrink: true },
  fc.nat(30).map((i) => `k${i}`),
  plainKeys(),
);
export const weights = inSwarm(fc.constantFrom(...WEIGHTS), anyWeight);
export const members: fc.Arbitrary<Member[]> = fc.uniqueArray(
  fc.tuple(fc.constantFrom(...NAMES), weights),
  { selector: ([node]) => node, minLength: 2, maxLength: 6 },
);

function callsOn(
  node: Domain,
  key: Domain,
): Required<Pick<ScriptOptions<Setup>, "writes" | "reads">> {
  return {
    writes: { set: [6, node, arg.optional(arg.wide(WEIGHTS, anyWeight))], remove: [2, node] },
    reads: {
      pick: [2, key],
      rank: [3, key, arg.optional(arg.integer(0, Infinity, [2, 1, 3]))],
      nodes: [1],
    },
  };
}

export const mixed = scripts<Setup>({
  setup: { hash: ["constant", "coin", "good"] },
  ...callsOn(arg.key(NAMES, []), arg.oneOf(["k", "k1", "k2"], ["é"])),
  maxSteps: 16,
  historySteps: 480,
  // `set` may take O(n) time.
  maxSize: 300,
});

/** Every call is made twice, so that a shared result shows. */
export const repeating = mixed.map(({ setup, steps }) => ({
  setup,
  steps: steps.flatMap((one) => [one, one]),
}));

const ODD = ["a", "B", "ä", "__proto__", "constructor", "\ud800", "😀", "\uff5e"];
const addAll = [
  ...ODD.map((name) => call("set", name)),
  call("nodes"),
  call("rank", "k"),
  call("pick", ""),
];

export const oddNames = mixed.with({
  ...callsOn(arg.key(ODD, []), arg.oneOf(ODD, [])),
  stories: [
    { setup: { hash: "constant" }, steps: addAll },
    { setup: { hash: "good", caller: "replaces options.hash" }, steps: addAll },
    // An arrival time overflows to Infinity.
    {
      setup: { hash: "constant" },
      steps: [
        call("set", "b", Number.MIN_VALUE),
        call("set", "a", Number.MIN_VALUE),
        call("pick", "k"),
      ],
    },
  ],
});

const JOINERS = ["", ":", "#", "|", "/", "-", "_", ",", " ", "\0"];
export const SIZES = [{ nodes: 1 }, { nodes: 2 }, { nodes: 5 }, { nodes: 20 }];
const TWINS = [
  ["A", "a"],
  ["a ", "a"],
  ["01", "1"],
  ["é", "e\u0301"],
  ["a".repeat(300), `${"a".repeat(299)}b`],
] as const;

/** Two pairs that become one if joined by a separator, trimmed, folded or cut. */
export const LOOKALIKES = [
  ...JOINERS.flatMap((joiner) => [
    { nodes: ["x", `x${joiner}y`], keys: [`y${joiner}<i>`, "<i>"] },
    { nodes: ["x", `y${joiner}x`], keys: [`<i>${joiner}y`, "<i>"] },
  ]),
  ...TWINS.flatMap(([one, two]) => [
    { nodes: ["x", "y"], keys: [`${one}<i>`, `${two}<i>`] },
    { nodes: [one, two], keys: ["<i>", "z<i>"] },
  ]),
];

/** A constant hash and one weight for all nodes, at the ends of their ranges. */
export const EXTREMES = [0, 1, 2 ** 32 - 1].flatMap((hash) => [
  { hash, weight: 1, nodes: [] },
  { hash, weight: 1, nodes: ["a"] },
  { hash, weight: 1, nodes: ["c", "a", "b"] },
  { hash, weight: 1e6, nodes: ["c", "a", "b"] },
]);
