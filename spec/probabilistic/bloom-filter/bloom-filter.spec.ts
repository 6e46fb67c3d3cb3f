/** Judges `bloom-filter` by the rules in katas/probabilistic/bloom-filter/README.md. */
import fc from "fast-check";
import {
  construct,
  defineSpec,
  equal,
  holds,
  plainKeys,
  stringify,
  verbatim,
  within,
  type Call,
} from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/bloom-filter/stub.ts";
import {
  CONFUSABLE_KEYS,
  CONFUSABLE_ODD_KEYS,
  confusableCases,
} from "../sketches/confusable-keys.ts";
import { EXTREME_HASHES, hashStartingWith, ODD_KEYS } from "../sketches/keys.ts";
import { judgeApart, largeCases, lookalikeCases, repeatCases, unionCases } from "./cases.ts";
import { keyLists, numbered, SIMILAR_KEYS, sizes, type Trial } from "./inputs.ts";

defineSpec<typeof Stub>("bloom-filter", ({ BloomFilter }, check) => {
  const build = (
    n: number,
    p: number,
    keys: readonly string[] = [],
    hash: Stub.Hash32 = hash32,
  ): Stub.BloomFilter => {
    const filter = new BloomFilter({ expectedItems: n, falsePositiveRate: p, hash });
    for (const key of keys) filter.add(key);
    return filter;
  };
  const present = (filter: Stub.BloomFilter, keys: readonly string[]): string[] =>
    keys.filter((key) => filter.has(key));

  check.property(
    "no-false-negatives",
    {
      claim: "every added key is found, however full the filter is",
      rule: [1, 6],
      points: 22,
      runs: 40,
      once: [
        // 96 bits fill their last word exactly, so a position one past the end is lost.
        fc.constant({ n: 10, p: 0.01, keys: [], numberedKeys: 4_000 }),
        fc.constant({ n: 1_000_000, p: 1e-6, keys: [], numberedKeys: 1_000 }),
      ],
    },
    fc.record<{ n: number; p: number; keys: readonly string[]; numberedKeys: number }>({
      n: fc.integer({ min: 1, max: 100 }),
      p: fc.constantFrom(0.5, 0.01, 0.001, 0.99),
      keys: keyLists,
      numberedKeys: fc.nat(100),
    }),
    ({ n, p, keys, numberedKeys }) => {
      const added = [...keys, ...numbered(numberedKeys)];
      const filter = build(n, p, added);
      const lost = added.find((key) => !filter.has(key));
      holds(lost === undefined, `has(${stringify(lost)}) after add`, "true", "false");
    },
  );

  check.vector(
    "extreme-hashes",
    {
      claim: "a key is found even if its first hashes are at the ends of their range",
      rule: 1,
      points: 3,
    },
    EXTREME_HASHES,
    ({ firstHashes }) => {
      const filter = build(10, 0.01, ["a"], hashStartingWith(firstHashes));
      equal(filter.has("a"), true, 'has("a") after add (n 10, p 0.01)');
    },
  );

  check.property(
    "empty-is-empty",
    {
      claim: "a new filter contains no key",
      rule: 2,
      points: 5,
      runs: 20,
      examples: [{ size: { n: 10, p: 0.9 }, keys: ["a"] }],
    },
    fc.record({ size: sizes, keys: keyLists }),
    ({ size, keys }) => {
      const filter = build(size.n, size.p);
      for (const key of keys) equal(filter.has(key), false, `has(${stringify(key)}) when empty`);
    },
  );

  check.property(
    "sizing",
    {
      claim: "bitCount and hashCount follow the formulas for m and k",
      rule: 3,
      points: 15,
      runs: 40,
      examples: [
        { n: 1_000, p: 0.01 },
        { n: 1_000_000, p: 0.01 },
        { n: 100, p: 0.001 },
        { n: 1, p: 0.5 },
        { n: 10, p: 0.9 },
      ],
    },
    sizes,
    ({ n, p }) => {
      const m = Math.ceil((-n * Math.log(p)) / Math.LN2 ** 2);
      const k = Math.max(1, Math.round((m / n) * Math.LN2));
      const { bitCount, hashCount } = build(n, p);
      within(bitCount, m, Math.floor(1.05 * m + 64), `bitCount for n ${n}, p ${p}`);
      within(hashCount, Math.max(1, k - 1), k + 1, `hashCount for n ${n}, p ${p}`);
      const whole = Number.isInteger(bitCount) && Number.isInteger(hashCount);
      holds(whole, "bitCount and hashCount", "integers", `${bitCount} and ${hashCount}`);
    },
  );

  const judgeRate = ({ n, p, queries, added, absent }: Trial): void => {
    const filter = build(n, p);
    for (let i = 0; i < n; i += 1) filter.add(added(i));
    let found = 0;
    for (let i = 0; i < queries; i += 1) if (filter.has(absent(i))) found += 1;
    within(
      found,
      0,
      2 * p * queries,
      `keys reported as present, of ${queries} that were never added (n ${n}, p ${p})`,
    );
  };

  // With independent uniform hashes, the probability that any row fails is below 1e-10 (binomial tail,
  // with the mean raised by 30% for an uneven fill). The keys are fixed, so the verdict never varies.
  check.vector(
    "error-rate",
    {
      claim: "a full filter has at most twice the requested false positive rate",
      rule: 4,
      points: 25,
      cases: largeCases(build),
      limitMs: 10_000,
    },
    [
      { n: 2_000, p: 0.1, queries: 2_000 },
      { n: 2_000, p: 0.01, queries: 20_000 },
      { n: 2_000, p: 0.001, queries: 200_000 },
      // Positions no longer fit in 16 bits.
      { n: 20_000, p: 0.01, queries: 20_000 },
    ],
    (row) => judgeRate({ ...row, added: (i) => `key-${i}`, absent: (i) => `key-${row.n + i}` }),
  );

  check.vector(
    "structured-keys",
    {
      claim: "the false positive rate also holds for nearly identical keys",
      rule: [4, 6],
      points: 7,
      cases: {
        ...lookalikeCases(build),
        ...confusableCases(CONFUSABLE_KEYS, (keys) => judgeApart(build, keys)),
      },
      limitMs: 10_000,
    },
    Object.keys(SIMILAR_KEYS),
    (name) => judgeRate(SIMILAR_KEYS[name]!),
  );

  check.property(
    "union-is-or",
    {
      claim: "union returns a new filter with the keys of both",
      rule: 5,
      points: 10,
      runs: 25,
      cases: unionCases(build),
      examples: [{ left: ["a"], right: ["b"], others: [], n: 100_000, later: "c" }],
    },
    fc.record({
      left: keyLists,
      right: keyLists,
      others: keyLists,
      n: fc.integer({ min: 1, max: 60 }),
      later: plainKeys(),
    }),
    ({ left, right, others, n, later }) => {
      const p = 0.01;
      const [a, b] = [build(n, p, left), build(n, p, right)];
      const asked = [...left, ...right, ...others, later];
      const before = [present(a, asked), present(b, asked)];
      const union = a.union(b);
      const both = build(n, p, [...left, ...right]);
      equal(present(union, asked), present(both, asked), "keys found in the union");
      union.add(later);
      equal(
        [present(a, asked), present(b, asked)],
        before,
        "keys found in the two inputs after an add to their union",
      );
    },
  );

  check.property(
    "order-and-repeats",
    {
      claim: "the answers depend on which keys were added, not on order or repeats",
      rule: 7,
      points: 5,
      runs: 50,
      cases: repeatCases(build),
    },
    keyLists.chain((keys) =>
      fc.record({
        keys: fc.constant(keys),
        others: keyLists,
        shuffled: fc.shuffledSubarray([...keys, ...keys], { minLength: 2 * keys.length }),
      }),
    ),
    ({ keys, others, shuffled }) => {
      const asked = [...keys, ...others];
      const expected = present(build(5, 0.1, keys), asked);
      equal(
        present(build(5, 0.1, shuffled), asked),
        expected,
        "keys found after the shuffled adds",
      );
    },
  );

  check.vector(
    "odd-keys",
    {
      claim: "any string can be added and found",
      rule: 10,
      points: 3,
      polish: true,
      cases: confusableCases(CONFUSABLE_ODD_KEYS, (keys) => judgeApart(build, keys)),
    },
    ODD_KEYS,
    (key) => {
      const answers = [build(10, 0.01).has(key), build(10, 0.01, [key]).has(key)];
      equal(answers, [false, true], `has(${stringify(key)}) before and after add`);
    },
  );

  const unionWith = (n: number, p: number): Call<"union"> => ({
    method: "union",
    ...verbatim(`union(a filter for n ${n}, p ${p}), at n 1000, p 0.0001`),
    // Built inside the check, where a constructor that throws counts against the attempt.
    get args() {
      return [build(n, p)];
    },
  });
  check.refuses(
    "bad-input",
    {
      claim: "an invalid option, or a union of different sizes, is a RangeError",
      rule: 8,
      points: 5,
      polish: true,
    },
    {
      given: () => ({ BloomFilter }),
      RangeError: [
        ...[0, -1, 1.5, Number.NaN, Infinity].map((n) => newFilter(n, 0.01)),
        ...[0, 1, -0.1, 1.1, Number.NaN].map((p) => newFilter(100, p)),
      ],
    },
    {
      given: () => build(1_000, 0.0001),
      // The two differ in m, in k, and in both.
      RangeError: [unionWith(10_000, 0.0001), unionWith(2_000, 0.01), unionWith(4_000, 0.01)],
    },
  );
});

function newFilter(n: number, p: number): Call<"BloomFilter"> {
  return {
    ...construct("BloomFilter", { expectedItems: n, falsePositiveRate: p, hash: hash32 }),
    ...verbatim(`new BloomFilter({ expectedItems: ${n}, falsePositiveRate: ${p}, hash })`),
  };
}
