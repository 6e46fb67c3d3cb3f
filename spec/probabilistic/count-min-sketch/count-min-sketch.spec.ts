/** Properties of `count-min-sketch`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  construct,
  defineSpec,
  equal,
  holds,
  notIntegersIn,
  perform,
  stringify,
  verbatim,
  within,
} from "kata/harness";
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/probabilistic/count-min-sketch/stub.ts";
import {
  CONFUSABLE_KEYS,
  CONFUSABLE_ODD_KEYS,
  confusableCases,
} from "../sketches/confusable-keys.ts";
import { EXTREME_HASHES, hashStartingWith, ODD_KEYS, LOOKALIKES } from "../sketches/keys.ts";
import { judgeApart, mergingCases, wideCases } from "./cases.ts";
import { numbered, smallSizes, type Stream, streams, totalOf } from "./inputs.ts";

type Size = Omit<Stub.CountMinOptions, "hash">;
const PERCENT: Size = { epsilon: 0.01, delta: 0.01 };

defineSpec<typeof Stub>("count-min-sketch", ({ CountMinSketch }, check) => {
  const build = (
    size: Size,
    stream: Stream = [],
    hash: Stub.Hash32 = hash32,
  ): Stub.CountMinSketch => {
    const sketch = new CountMinSketch({ ...size, hash });
    for (const [key, count] of stream) {
      if (count === 1) sketch.add(key);
      else sketch.add(key, count);
    }
    return sketch;
  };

  const share = fc.integer({ min: 1, max: 99 }).map((percent) => percent / 100);
  check.property(
    "sizing",
    {
      claim: "width and depth follow the formulas",
      rule: 1,
      points: 10,
      runs: 50,
      // Both formulas come out just above an integer.
      examples: [{ epsilon: 0.2718, delta: 0.1353 }],
    },
    fc.record({
      epsilon: fc.oneof(share, fc.constantFrom(0.001, 0.0001)),
      delta: fc.oneof(share, fc.constantFrom(0.01, 0.0001, 0.000001)),
    }),
    (size) => {
      const sketch = build(size);
      const least = { width: Math.E / size.epsilon, depth: Math.log(1 / size.delta) };
      for (const name of ["width", "depth"] as const) {
        const min = Math.ceil(least[name]);
        within(sketch[name], min, Math.floor(1.05 * min + 1), name);
        holds(Number.isInteger(sketch[name]), name, "an integer", stringify(sketch[name]));
      }
    },
  );

  check.property(
    "never-too-low",
    {
      claim: "every estimate lies between the true count and the total",
      rule: 2,
      points: 20,
      runs: 60,
      once: [
        fc.constant({ size: { epsilon: 0.0001, delta: 0.01 }, stream: numbered("key", 2_000, 1) }),
      ],
    },
    fc.record<{ size: Size; stream: Stream }>({ size: smallSizes, stream: streams }),
    ({ size, stream }) => judgeBounds(build(size, stream), stream, ""),
  );

  check.vector(
    "large-counts",
    {
      claim: "a single key is counted exactly, up to 2^32 - 1",
      rule: [2, 4],
      points: 7,
      cases: {
        "one add has a count of 2^32 - 1": () => {
          const stream: Stream = [["a", 2 ** 32 - 1]];
          judgeBounds(build(PERCENT, stream), stream, "");
        },
      },
    },
    [255, 65_535, 2 ** 24 + 1, 2 ** 31 - 1],
    (count) => {
      const sketch = build(PERCENT, [["a", count]]);
      sketch.merge(build(PERCENT, [["a", count]]));
      judgeBounds(sketch, [["a", 2 * count]], ` after merging two sketches of add("a", ${count})`);
      sketch.add("a");
      judgeBounds(sketch, [["a", 2 * count + 1]], " after one more add");
    },
  );

  check.vector(
    "extreme-hashes",
    {
      claim: "a key is counted even if its first hashes are at the ends of their range",
      rule: 2,
      points: 3,
    },
    EXTREME_HASHES,
    ({ firstHashes }) => {
      // One row and two rows: a column past the end of the last row is outside the table.
      for (const delta of [0.5, 0.2]) {
        const sketch = build({ epsilon: 0.1, delta }, [["a", 2]], hashStartingWith(firstHashes));
        judgeBounds(sketch, [["a", 2]], ` after add("a", 2), at delta ${delta}`);
      }
    },
  );

  // Each heavy key alone exceeds epsilon * total. False alarms, from binomial tails:
  // - 10 heavy keys: a light key meets them in rows 0 and 1 with probability (10/272)^2 at most, also
  //   under double hashing. That more than 20 of 2,000 do has a probability below 1e-11.
  // - 90 heavy keys: independent rows fail a key with probability (90/272)^5 = 0.004 at most. Double
  //   hashing gave 0.0030, with a deviation of 0.0002, over 3,000 simulated tables. Even at 0.006,
  //   more than 200 of 20,000 has a probability below 1e-11.
  check.vector(
    "error-bound",
    {
      claim: "at epsilon and delta of 1%, at most 1% of the light keys are off by 1% of the total",
      rule: [3, 4],
      points: 25,
      cases: wideCases(build),
    },
    [
      { heavyKeys: 10, lightKeys: 2_000, lightCount: 5, isMerged: false },
      { heavyKeys: 10, lightKeys: 2_000, lightCount: 5, isMerged: true },
      { heavyKeys: 90, lightKeys: 20_000, lightCount: 0, isMerged: false },
    ],
    ({ heavyKeys, lightKeys, lightCount, isMerged }) => {
      const light = numbered("light", lightKeys, lightCount);
      const stream = [...numbered("heavy", heavyKeys, 1_000), ...(lightCount > 0 ? light : [])];
      const sketch = build(PERCENT, isMerged ? stream.filter((_, i) => i % 2 === 0) : stream);
      const odd = stream.filter((_, i) => i % 2 === 1);
      if (isMerged) sketch.merge(build(PERCENT, odd));
      const most = lightCount + totalOf(stream) / 100;
      const over = light.filter(([key]) => !(sketch.estimate(key) <= most));
      within(over.length, 0, lightKeys / 100, `light keys with an estimate above ${most}`);
    },
  );

  // A key meets others in rows 0 and 1 with probability (50/2719)^2 at most; 6 of 50 do below 1e-13.
  check.vector(
    "similar-keys",
    {
      claim: "keys that look alike are counted apart",
      rule: [3, 5],
      points: 5,
      cases: confusableCases(CONFUSABLE_KEYS, (keys) => judgeApart(build, keys)),
    },
    Object.keys(LOOKALIKES),
    (name) => {
      const pairs = Array.from({ length: 50 }, (_, i) => LOOKALIKES[name]!(i));
      const sketch = build({ epsilon: 0.001, delta: 0.01 });
      for (const [added] of pairs) sketch.add(added);
      const counted = pairs.filter(([, absent]) => sketch.estimate(absent) !== 0);
      within(counted.length, 0, 5, "estimates above 0, of 50 keys that were never added");
    },
  );

  check.property(
    "merge-adds",
    {
      claim: "a merge counts both streams and leaves the other sketch alone",
      rule: 4,
      points: 20,
      runs: 60,
      cases: mergingCases(build),
    },
    fc.record({ size: smallSizes, mine: streams, theirs: streams }),
    ({ size, mine, theirs }) => {
      const [a, b] = [build(size, mine), build(size, theirs)];
      const both: Stream = [...mine, ...theirs];
      const answersOfB = (): number[] => [b.total, ...both.map(([key]) => b.estimate(key))];
      const before = answersOfB();
      a.merge(b);
      judgeBounds(a, both, " after a.merge(b)");
      for (const [key, count] of theirs) a.add(key, count);
      equal(answersOfB(), before, "b's total and estimates, after a.merge(b) and adds to a");
      const ofA = both.map(([key]) => a.estimate(key));
      b.merge(b);
      equal(
        both.map(([key]) => a.estimate(key)),
        ofA,
        "a's estimates, after b.merge(b)",
      );
      judgeBounds(b, [...theirs, ...theirs], " after b.merge(b)");
    },
  );

  check.vector(
    "odd-keys",
    {
      claim: "any string can be counted",
      rule: 9,
      points: 2,
      polish: true,
      cases: confusableCases(CONFUSABLE_ODD_KEYS, (keys) => judgeApart(build, keys)),
    },
    ODD_KEYS,
    (key) => judgeBounds(build(PERCENT, [[key, 2]]), [[key, 2]], " after adding it twice"),
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only its own calls change a sketch",
      rule: [6, 9],
      points: 3,
      runs: 15,
      polish: true,
    },
    fc.record({
      setup: smallSizes,
      steps: streams.map((stream) =>
        stream.flatMap(([key, count]) => [call("add", key, count), call("estimate", key)]),
      ),
    }),
    {
      exports: { CountMinSketch },
      subject: (lent, size) => {
        const sketch = new lent.CountMinSketch({ ...size, hash: hash32 });
        return (step) => perform(sketch, step);
      },
    },
  );

  const badShares = [0, 1, -0.1, 1.1, Number.NaN];
  const mergeWith = (size: Size) => ({
    method: "merge" as const,
    ...verbatim(`merge(a sketch with ${stringify(size)})`),
    // Built inside the check, where a constructor that throws counts against the attempt.
    get args() {
      return [build(size, [["a", 1]])];
    },
  });
  check.refuses(
    "bad-input",
    {
      claim: "a bad number or size is a RangeError and changes nothing",
      rule: 7,
      points: 5,
      polish: true,
    },
    {
      given: () => build({ epsilon: 0.01, delta: 0.02 }, [["a", 3]]),
      unchanged: (sketch) => [sketch.total, sketch.estimate("a")],
      RangeError: [
        ...notIntegersIn(1, Infinity).map((count) => call("add", "a", count)),
        call("add", "a", -1),
        mergeWith({ epsilon: 0.1, delta: 0.02 }),
        mergeWith({ epsilon: 0.01, delta: 0.001 }),
        // As many counters in another shape: 2 rows of 544, against 4 of 272.
        mergeWith({ epsilon: 0.005, delta: 0.2 }),
      ],
    },
    {
      given: () => ({ CountMinSketch }),
      RangeError: [
        ...badShares.map((epsilon) => ({ ...PERCENT, epsilon })),
        ...badShares.map((delta) => ({ ...PERCENT, delta })),
      ].map(({ epsilon, delta }) => ({
        ...construct("CountMinSketch", { epsilon, delta, hash: hash32 }),
        ...verbatim(`new CountMinSketch({ epsilon: ${epsilon}, delta: ${delta}, hash })`),
      })),
    },
  );
});

function judgeBounds(sketch: Stub.CountMinSketch, stream: Stream, when: string): void {
  const counts = new Map([["never added", 0]]);
  for (const [key, count] of stream) counts.set(key, (counts.get(key) ?? 0) + count);
  const total = totalOf(stream);
  equal(sketch.total, total, `total${when}`);
  for (const [key, count] of counts) {
    within(sketch.estimate(key), count, total, `estimate(${stringify(key)})${when}`);
  }
}
