/** Properties of `hyperloglog`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  close,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  perform,
  plainKeys,
  stringify,
  verbatim,
  within,
} from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/hyperloglog/stub.ts";
import { CONFUSABLE_ODD_KEYS, confusableCases } from "../sketches/confusable-keys.ts";
import { EXTREME_HASHES, hashStartingWith, LOOKALIKES, ODD_KEYS } from "../sketches/keys.ts";
import { countingCases, mergingCases } from "./cases.ts";

defineSpec<typeof Stub>("hyperloglog", ({ HyperLogLog }, check) => {
  const build = (precision: number, keys: Iterable<string> = []): Stub.HyperLogLog => {
    const sketch = new HyperLogLog({ precision, hash: hash32 });
    for (const key of keys) sketch.add(key);
    return sketch;
  };

  check.vector(
    "sizing",
    { claim: "a new sketch has 2^precision registers and counts 0", rule: [1, 2], points: 5 },
    [{}, ...Array.from({ length: 13 }, (_, i) => ({ precision: 4 + i }))],
    (options: { precision?: number }) => {
      const sketch = new HyperLogLog({ ...options, hash: hash32 });
      equal(sketch.registers, 2 ** (options.precision ?? 12), "registers");
      equal(sketch.count(), 0, "count()");
    },
  );

  check.property(
    "always-a-count",
    {
      claim: "one key counts as about 1, and the count stays finite while the registers fill up",
      rule: 2,
      points: 7,
      runs: 150,
      swarmRuns: 0,
      once: [fc.constant({ precision: 16, first: "a", more: 0 })],
    },
    fc.record<{ precision: number; first: string; more: number }>({
      precision: fc.constantFrom(4, 4, 4, 5),
      // Room for the suffixes below.
      first: plainKeys().map((key) => key.slice(0, 240)),
      more: fc.constant(60),
    }),
    ({ precision, first, more }) => {
      const sketch = build(precision, [first]);
      within(sketch.count(), 0.5, 1.5, "count() of the first key");
      for (let i = 1; i <= more; i += 1) {
        sketch.add(`${first}-${i}`);
        const what = `count() after adding first + "-1" to first + "-${i}"`;
        within(sketch.count(), 0, Number.MAX_VALUE, what);
      }
    },
  );

  check.vector(
    "extreme-hashes",
    {
      claim: "a key counts even if its first hashes are at the ends of their range",
      rule: 2,
      points: 3,
    },
    EXTREME_HASHES,
    ({ firstHashes }) => {
      const sketch = new HyperLogLog({ hash: hashStartingWith(firstHashes) });
      sketch.add("a");
      within(sketch.count(), 0.5, 1.5, 'count() after add("a")');
    },
  );

  // A count that is too low by more than 5 of 10 or 16 of 100 keys takes that many collisions among
  // 4,096 registers, which has a probability below 1e-13.
  check.vector(
    "small-counts",
    { claim: "counts are accurate while many registers are empty", rule: 3, points: 15 },
    [
      { precision: 12, keys: 10 },
      { precision: 12, keys: 100 },
      { precision: 12, keys: 4_000 },
      { precision: 16, keys: 1_000 },
    ],
    ({ precision, keys }) => judgeError(build(precision, numbered(0, keys)), precision, keys),
  );

  // The estimate is a constant over a sum of m terms, so its upper tail is the heavy one. At worst, for
  // m = 256, 10 standard errors are 65%. Modeled as a gamma variable, the sum is that low with a
  // probability of about 1e-12, at each of 20 looks. The other rows are closer to normal, and rarer still.
  check.vector(
    "large-counts",
    {
      claim: "counts stay accurate as the registers fill up",
      rule: 3,
      points: 25,
      limitMs: 10_000,
    },
    [
      { precision: 8, keys: 20_000, looks: 20 },
      // The last empty registers fill up on the way. Counting them to the end fails with some hashes.
      { precision: 12, keys: 50_000, looks: 20 },
      { precision: 13, keys: 100_000, looks: 20 },
      // Allows 4%, which shows a constant that is a little off.
      { precision: 16, keys: 400_000, looks: 1 },
    ],
    ({ precision, keys, looks }) => {
      const sketch = build(precision);
      for (let added = 1; added <= keys; added += 1) {
        sketch.add(`u${added}`);
        if (added % (keys / looks) === 0) judgeError(sketch, precision, added);
      }
    },
  );

  check.vector(
    "similar-keys",
    { claim: "keys that look alike count as two", rule: [3, 6], points: 5 },
    Object.keys(LOOKALIKES),
    (name) => {
      const keys = Array.from({ length: 50 }, (_, i) => LOOKALIKES[name]!(i)).flat();
      judgeError(build(12, keys), 12, keys.length);
    },
  );

  const precisions = fc.constantFrom(4, 5, 6, 8, 10);
  check.property(
    "only-the-set",
    {
      claim: "keys key-0, key-1, … count the same backward, repeated, and with counts in between",
      rule: 4,
      points: 10,
      runs: 25,
      swarmRuns: 0,
      cases: countingCases(build),
    },
    fc.record({ precision: precisions, keys: fc.nat(600) }),
    ({ precision, keys }) => {
      const expected = build(precision, numbered(0, keys)).count();
      const sketch = build(precision);
      for (const [i, key] of [...numbered(0, keys)].reverse().entries()) {
        if (i % 100 === 1) sketch.count();
        sketch.add(key);
      }
      close(sketch.count(), expected, "count() after adding them backward");
      for (const key of numbered(0, keys >> 1)) sketch.add(key);
      close(sketch.count(), expected, "count() after adding half of them again");
    },
  );

  const some = fc.oneof({ withCrossShrink: true }, fc.constant(0), fc.nat(10), fc.nat(400));
  check.property(
    "merge-is-union",
    {
      claim: "a merge counts like one sketch of all the keys, and leaves the other alone",
      rule: 5,
      points: 20,
      runs: 50,
      swarmRuns: 0,
      cases: mergingCases(build),
      once: [fc.constant({ precision: 14, onlyA: 2_000, both: 2_000, onlyB: 2_000 })],
    },
    fc.record({
      precision: precisions as fc.Arbitrary<number>,
      onlyA: some,
      both: some,
      onlyB: some,
    }),
    ({ precision, onlyA, both, onlyB }) => {
      const all = onlyA + both + onlyB;
      const a = build(precision, numbered(0, onlyA + both));
      const b = build(precision, numbered(onlyA, all));
      const union = build(precision, numbered(0, all));
      a.count();
      a.merge(b);
      close(a.count(), union.count(), "a.count() after a.count() and a.merge(b)");
      a.merge(a);
      close(a.count(), union.count(), "a.count() after a.merge(a)");
      for (const key of numbered(all, all + 50)) for (const each of [a, union]) each.add(key);
      close(a.count(), union.count(), "a.count() after 50 more keys");
      const untouched = build(precision, numbered(onlyA, all));
      close(b.count(), untouched.count(), "b.count() after a.merge(b) and 50 more keys for a");
    },
  );

  check.vector(
    "odd-keys",
    {
      claim: "any string can be counted",
      rule: 9,
      points: 2,
      polish: true,
      // Two of five keys share one of 65,536 registers with a probability below 0.0002.
      cases: confusableCases(CONFUSABLE_ODD_KEYS, ({ added, others }) => {
        const keys = [added, ...others];
        within(
          build(16, keys).count(),
          keys.length - 0.5,
          keys.length + 0.5,
          `count() after adding ${stringify(others)} too`,
        );
      }),
    },
    ODD_KEYS,
    (key) => within(build(8, [key]).count(), 0.5, 1.5, "count() after adding it"),
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only its own calls change a sketch",
      rule: [4, 9],
      points: 3,
      polish: true,
      runs: 10,
    },
    fc.record({
      setup: precisions,
      steps: fc
        .array(plainKeys(), { minLength: 1 })
        .map((keys) => keys.flatMap((key) => [call("add", key), call("count")])),
    }),
    {
      exports: { HyperLogLog },
      subject: (lent, precision) => {
        const sketch = new lent.HyperLogLog({ precision, hash: hash32 });
        return (step) => perform(sketch, step);
      },
    },
  );

  check.refuses(
    "bad-input",
    {
      claim: "a bad or different precision is a RangeError and changes nothing",
      rule: 7,
      points: 5,
      polish: true,
    },
    {
      given: () => build(8, ["a"]),
      unchanged: (sketch) => sketch.count(),
      RangeError: [7, 9].map((precision) => ({
        method: "merge" as const,
        ...verbatim(`merge(a sketch with precision ${precision}), at precision 8`),
        // Built inside the check, where a constructor that throws counts against the attempt.
        get args() {
          return [build(precision, numbered(0, 50))];
        },
      })),
    },
    {
      given: () => ({ HyperLogLog }),
      RangeError: [0, ...notIntegersIn(4, 16)].map((precision) => ({
        ...construct("HyperLogLog", { precision, hash: hash32 }),
        ...verbatim(`new HyperLogLog({ precision: ${stringify(precision)}, hash })`),
      })),
    },
  );
});

function* numbered(from: number, to: number): Generator<string> {
  for (let i = from; i < to; i += 1) yield `key-${i}`;
}

/** The bound of rule 3. */
function judgeError(sketch: Stub.HyperLogLog, precision: number, keys: number): void {
  const m = 2 ** precision;
  const bias = keys >= 2 * m && keys <= 5 * m ? 0.03 : 0;
  const error = Math.ceil(Math.max(5, keys * (10.4 / Math.sqrt(m) + bias)));
  within(sketch.count(), keys - error, keys + error, `count() of ${keys} distinct keys`);
}
