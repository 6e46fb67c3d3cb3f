/** Splits, scripts and balances for `expense-split`. */
import fc from "fast-check";
import { arg, call, scripts, verbatim } from "kata/harness";
import type { Split } from "../../../katas/case-studies/expense-split/stub.ts";

/** Not in alphabetical order, so that ties by name and by position differ. */
const nameAt = (i: number): string => "badcfe"[i] ?? `p${i}`;

export function by(kind: Split["kind"], ...values: number[]): Split {
  if (kind === "equal") return { kind, among: values.map((_, i) => nameAt(i)) };
  return { kind, parts: values.map((value, i) => [nameAt(i), value]) };
}

const range = (min: number, max: number): fc.Arbitrary<number> => fc.integer({ min, max });
const amounts = fc.oneof({ withCrossShrink: true }, range(1, 30), range(1, 10_000), range(1, 1e11));
const weights = fc
  .oneof(...[7, 7, 10_000].map((max) => fc.array(range(0, max), { maxLength: 6 })))
  .filter((values) => values.some((value) => value > 0));

export const bills = fc
  .tuple(amounts, fc.constantFrom("equal", "shares", "percent", "exact"), weights)
  .map(([cents, kind, values]) => {
    if (kind === "equal" || kind === "shares") return { cents, how: by(kind, ...values) };
    const [whole, sum] = [kind === "exact" ? cents : 10_000, values.reduce((a, b) => a + b)];
    const rest = values.slice(1).map((value) => Math.floor((whole * value) / sum));
    return {
      cents,
      how: by(
        kind,
        rest.reduce((left, part) => left - part, whole),
        ...rest,
      ),
    };
  });

export const LARGE_BILLS = [
  { cents: 1e11, how: by("shares", 10_000, 9_999, 0) },
  { cents: 1e11, how: by("exact", 1e11, 0) },
  { cents: 899, how: by("shares", ...Array<number>(300).fill(3)) },
  // Fractions that differ by less than a millionth of a cent.
  { cents: 1, how: by("shares", ...Array<number>(299).fill(9_999), 10_000) },
];

/** Different dues with the same fraction, which floating point tells apart. */
export const TIED_BILLS = [4, 10, 100].flatMap((cents) =>
  [by("shares", 4, 1, 7), by("shares", 1, 10, 4)].map((how) => ({ cents, how })),
);

const cents = arg.integer(1, 1e11, [100, 1, 7, 29]);
const hows = [by("equal", 1, 1, 1), by("shares", 1, 0, 2, 4), by("percent", 3_333, 6_667)];
const entry = (n: number): object => ({ ...verbatim(`entry ${n}`), n });

export const mixed = scripts({
  writes: {
    add: [
      4,
      arg.key(["a", "b", "c", "e"], []),
      cents,
      arg.wide(
        hows,
        weights.map((values) => by("shares", ...values)),
      ),
    ],
    pay: [2, ["a", "d"], ["b", "c"], cents],
    remove: [3, arg.oneOf<unknown>([1, 2, 3, 5].map(entry), ["unknown"])],
  },
  reads: { balances: [2], settle: [1] },
  historySteps: 400,
  depth: 4,
  maxSize: 300,
  stories: [
    {
      setup: {},
      steps: [call("add", "a", 7, by("exact", 7, 0)), call("pay", "b", "a", 7), call("balances")],
    },
  ],
});

const oddName = ["B", "a", "é", "z", "__proto__", "constructor", "10", "9"];
export const oddNames = mixed.with({
  writes: { add: [8, oddName, cents, hows], remove: [1, [entry(1), "__proto__"]] },
});

const shuffled = (balances: number[]): fc.Arbitrary<number[]> =>
  fc.shuffledSubarray(balances, { minLength: balances.length });

/** Groups of the sizes in one of these lists, each adding up to 0, mixed together. Some balances may be 0. */
export function balancesIn(...lists: number[][]): fc.Arbitrary<number[]> {
  const groupOf = (size: number, most: number): fc.Arbitrary<number[]> =>
    fc
      .array(range(-most, most), { minLength: size - 1, maxLength: size - 1 })
      .map((some) => [...some, some.reduce((left, it) => left - it, 0)]);
  return fc
    .tuple(fc.constantFrom(...lists), fc.constantFrom(9, 50, 1e9))
    .chain(([sizes, most]) => fc.tuple(...sizes.map((size) => groupOf(size, most))))
    .chain((all) => shuffled(all.flat()));
}

/**
 * Three groups of three. 1, 20 and -21 add up to 0 too, but taking them first leaves six people who
 * cannot be divided. They come first, last and anywhere.
 */
const DECOY = [1, 20, -21, 100, -101, 300, -320, 721, -700];
export const decoys = [
  fc.constant(DECOY),
  fc.constant(DECOY.toReversed()),
  shuffled(DECOY),
  // In 32 bits, every group of these adds up to 0.
  fc.constant([7, 4, 3, -2, -2, -3, -7].map((it) => it * 2 ** 32)),
];
