/** Judges `counting-bloom-filter` by the rules in katas/probabilistic/counting-bloom-filter/README.md. */
import fc from "fast-check";
import { construct, defineSpec, equal, holds, stringify } from "kata/harness";
import { system, verbatim, within } from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/counting-bloom-filter/stub.ts";
import { CONFUSABLE_ODD_KEYS, confusableCases } from "../sketches/confusable-keys.ts";
import { EXTREME_HASHES, hashStartingWith, LOOKALIKES, ODD_KEYS } from "../sketches/keys.ts";
import { saturationCases } from "./cases.ts";
import {
  largeScripts,
  mixed,
  NEVER_ADDED,
  numbered,
  range,
  sizes,
  uniqueKeys,
  type Setup,
  type Size,
} from "./inputs.ts";
import { watched } from "./watched.ts";

defineSpec<typeof Stub>("counting-bloom-filter", ({ CountingBloomFilter }, check) => {
  const build = (
    { n, p }: Size,
    keys: readonly string[] = [],
    hash: Stub.Hash32 = hash32,
  ): Stub.CountingBloomFilter => {
    const options = { expectedItems: n, falsePositiveRate: p, hash };
    const filter = new CountingBloomFilter(options);
    for (const key of keys) filter.add(key);
    return filter;
  };
  const present = (filter: Stub.CountingBloomFilter, keys: readonly string[]): string[] =>
    keys.filter((key) => filter.has(key));

  check.model(
    "no-false-negatives",
    {
      claim: "a key that was added more often than removed is always found",
      rule: [1, 2, 5, 7],
      points: 25,
      runs: 70,
      swarmRuns: 40,
      once: largeScripts,
    },
    mixed,
    system({ CountingBloomFilter }, (it, setup: Setup) => {
      const options = { expectedItems: setup.n, falsePositiveRate: setup.p, hash: hash32 };
      return watched(new it.CountingBloomFilter(options), setup);
    }).against((setup) => watched({ add: () => {}, remove: () => true, has: () => true }, setup)),
  );

  check.property(
    "remove-restores",
    {
      claim: "adding and removing a key leaves no trace, unless a counter saturates",
      rule: [3, 5, 7],
      points: 18,
      runs: 60,
      // A missed decrement may take many rounds to show.
      examples: [
        { keys: ["a"], temporary: [], removed: ["a"], reordered: ["a"], n: 1, rounds: 300 },
      ],
    },
    fc
      .record({ keys: uniqueKeys(1, 12), temporary: uniqueKeys(0, 8) })
      .chain(({ keys, temporary }) =>
        fc.record({
          keys: fc.constant(keys),
          temporary: fc.constant(temporary),
          removed: fc.shuffledSubarray(keys, { minLength: keys.length }),
          reordered: fc.shuffledSubarray(keys, { minLength: keys.length }),
          n: range(1, 4),
          rounds: range(0, 20),
        }),
      ),
    ({ keys, temporary, removed, reordered, n, rounds }) => {
      const asked = [...keys, ...temporary, ...NEVER_ADDED];
      // Many false positives, so that equal answers mean equal counters.
      const plain = build({ n: 50, p: 0.3 }, keys);
      const detour = build({ n: 50, p: 0.3 }, [...temporary, ...reordered]);
      for (const key of temporary) detour.remove(key);
      const untouched = present(build({ n: 50, p: 0.3 }), asked);
      equal(untouched, [], "present in a new filter, while two others hold keys");
      const detoured = `after ${stringify(temporary)} were added and removed`;
      equal(present(detour, asked), present(plain, asked), `present ${detoured}`);

      const judgeEmptied = (size: Size, all: readonly string[]): void => {
        const filter = build(size, all);
        for (const key of removed.filter((each) => all.includes(each))) {
          equal(filter.remove(key), true, `remove(${stringify(key)}), which was added once`);
        }
        const what = `present after ${stringify(all)} were added and removed (n ${size.n}, p ${size.p})`;
        equal(present(filter, asked), [], what);
      };
      judgeEmptied({ n: 1_000, p: 0.001 }, keys);
      // At most 4 hashes, so that three keys cannot raise a counter to 15.
      judgeEmptied({ n, p: 0.1 }, keys.slice(0, 3));

      const busy = build({ n: 20, p: 0.01 });
      const shortLived = numbered(0, rounds);
      for (const key of shortLived) {
        busy.add(key);
        busy.remove(key);
      }
      const what = `present after each of ${rounds} keys was added and immediately removed`;
      equal(present(busy, [...asked, ...shortLived]), [], what);
    },
  );

  check.vector(
    "saturation",
    {
      claim: "up to 14 adds of a key can be undone, but after 15 it stays forever",
      rule: 2,
      points: 17,
      cases: saturationCases(build),
    },
    [1, 2, 3, 7, 8, 13, 14, 15, 16, 17, 30, 31, 32, 33, 64, 100].map((times) => ({ times })),
    ({ times }) => {
      const keys = numbered(0, 20);
      const kept = keys.filter((key) => {
        const filter = build({ n: 2_000, p: 0.01 }, ["bystander"]);
        for (let i = 0; i < times; i += 1) filter.add(key);
        for (let i = 0; i < times; i += 1) filter.remove(key);
        equal(filter.has("bystander"), true, `has("bystander") after another key was removed`);
        return filter.has(key);
      });
      const what = `how many of 20 keys are present after ${times} adds and ${times} removes each`;
      // Allow for two keys that saturate early because their positions repeat.
      if (times < 15) within(kept.length, 0, 2, what);
      else equal(kept.length, 20, what);
    },
  );

  check.property(
    "remove-absent",
    {
      claim: "removing a key that is not found returns false and changes nothing",
      rule: [4, 5],
      points: 10,
      runs: 60,
    },
    fc.record({
      size: fc.record({ n: range(1, 30), p: fc.constantFrom(0.1, 0.01, 0.5) }),
      keys: uniqueKeys(0, 10),
      absent: uniqueKeys(1, 10),
    }),
    ({ size, keys, absent }) => {
      const filter = build(size, keys);
      const asked = [...keys, ...absent, ...NEVER_ADDED];
      const before = present(filter, asked);
      for (const key of absent) {
        if (filter.has(key)) continue;
        equal(filter.remove(key), false, `remove(${stringify(key)}), a key that is not found`);
        equal(
          present(filter, asked),
          before,
          `present after remove(${stringify(key)}) had returned false`,
        );
      }
    },
  );

  // Filters of independent uniform hashes exceed twice their rate with probability < 1e-15. The keys
  // are fixed, so the verdict never varies.
  check.vector(
    "error-rate",
    {
      claim:
        "a full filter has at most twice the requested false positive rate, even after removals",
      rule: 6,
      points: 12,
      limitMs: 10_000,
    },
    [
      { added: 2_000, removed: 0 },
      { added: 4_000, removed: 2_000 },
      // Positions no longer fit in 16 bits.
      { added: 20_000, removed: 0 },
    ],
    ({ added, removed }) => {
      const [n, p] = [added - removed, 0.01];
      const filter = build({ n, p }, numbered(0, added));
      for (const key of numbered(0, removed)) filter.remove(key);
      const asked = numbered(added, added + 20_000);
      const what = `keys reported as present, of 20,000 that were never added (n ${n}, p ${p})`;
      within(present(filter, asked).length, 0, 2 * p * asked.length, what);
    },
  );

  // At most 400 of 19,171 counters are raised. A key meets two of them with probability 0.0005, and
  // 9 of 50 keys do below 1e-15.
  check.vector(
    "similar-keys",
    { claim: "keys that look alike are told apart", rule: [6, 7], points: 3 },
    Object.keys(LOOKALIKES),
    (name) => {
      const pairs = Array.from({ length: 50 }, (_, i) => LOOKALIKES[name]!(i));
      const filter = build(
        { n: 2_000, p: 0.01 },
        pairs.map(([added]) => added),
      );
      const found = pairs.filter(([, absent]) => filter.has(absent));
      within(found.length, 0, 8, "keys reported as present, of 50 that were never added");
    },
  );

  const comesAndGoes = (key: string, hash?: Stub.Hash32): void => {
    const filter = build({ n: 10, p: 0.01 }, [key], hash);
    const answers = [filter.has(key), filter.remove(key), filter.has(key)];
    equal(answers, [true, true, false], `[has, remove, has] after add(${stringify(key)})`);
  };

  check.vector(
    "extreme-hashes",
    {
      claim: "a key comes and goes even if its first hashes are at the ends of their range",
      rule: [1, 3, 5],
      points: 3,
    },
    EXTREME_HASHES,
    ({ firstHashes }) => comesAndGoes("a", hashStartingWith(firstHashes)),
  );

  check.property(
    "sizing",
    {
      claim: "the sizes follow the formulas for m and k",
      rule: 6,
      points: 5,
      replaces: "sizing-and-input",
      runs: 40,
      examples: [
        { n: 1_000, p: 0.01 },
        { n: 1, p: 0.5 },
        { n: 10, p: 0.9 },
      ],
    },
    sizes,
    ({ n, p }) => {
      const ideal = Math.ceil((-n * Math.log(p)) / Math.LN2 ** 2);
      const hashes = Math.max(1, Math.round((ideal / n) * Math.LN2));
      const { counterCount, hashCount } = build({ n, p });
      within(counterCount, ideal, 1.05 * ideal + 64, `counterCount for n ${n}, p ${p}`);
      within(hashCount, Math.max(1, hashes - 1), hashes + 1, `hashCount for n ${n}, p ${p}`);
      const whole = Number.isInteger(counterCount) && Number.isInteger(hashCount);
      holds(whole, "counterCount and hashCount", "integers", `${counterCount} and ${hashCount}`);
    },
  );

  check.vector(
    "odd-keys",
    {
      claim: "any string can be added and removed",
      rule: 10,
      points: 2,
      polish: true,
      cases: confusableCases(CONFUSABLE_ODD_KEYS, ({ added, others }) => {
        const filter = build({ n: 20_000, p: 0.01 }, [added]);
        equal(present(filter, [added, ...others]), [added], "the keys found");
        comesAndGoes(added);
      }),
    },
    ODD_KEYS,
    (key) => comesAndGoes(key),
  );

  check.refuses(
    "bad-input",
    { claim: "an invalid option is a RangeError", rule: 8, points: 5, polish: true },
    {
      given: () => ({ CountingBloomFilter }),
      RangeError: [
        ...[0, -1, 1.5, Number.NaN, Infinity].map((n) => [n, 0.01]),
        ...[0, 1, -0.1, 1.1, Number.NaN].map((p) => [100, p]),
      ].map(([n, p]) => ({
        ...construct("CountingBloomFilter", {
          expectedItems: n,
          falsePositiveRate: p,
          hash: hash32,
        }),
        ...verbatim(
          `new CountingBloomFilter({ expectedItems: ${n}, falsePositiveRate: ${p}, hash })`,
        ),
      })),
    },
  );
});
