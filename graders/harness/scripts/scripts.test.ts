import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { judge, meta } from "../../fixtures/judge-property.ts";
import type { Clock } from "../../kit/ports.ts";
import { call } from "../calls.ts";
import { sweepOf } from "../sweep.ts";
import * as arg from "./arg.ts";
import { coverPairs } from "./pairs.ts";
import type { ScriptOptions } from "./recipe.ts";
import { scripts } from "./scripts.ts";
import type { CallScript } from "./step.ts";
import { system } from "./system.ts";
import { withSteps } from "./with-steps.ts";

interface Setup {
  upper?: boolean;
  trims?: boolean;
}

class Store {
  map = new Map<string, unknown>();
  setup: Setup;
  clock: Clock;
  constructor(setup: Setup, clock: Clock) {
    this.setup = setup;
    this.clock = clock;
  }
  get size() {
    return this.map.size;
  }
  set(key: string, value: unknown) {
    this.map.set(key, value);
  }
  delete(key: string) {
    return this.map.delete(key);
  }
  get(key: string) {
    return this.map.get(key);
  }
  keys({ before }: { before?: string } = {}) {
    return [...this.map.keys()].filter((key) => before === undefined || key < before).sort();
  }
  fail() {}
}

const key = arg.key();
const options: ScriptOptions<Setup> = {
  setup: { upper: arg.optional([true]), trims: arg.optional([true]) },
  writes: { set: [3, key, arg.value()], delete: [1, key] },
  reads: { get: [1, key], keys: [1, arg.options({ before: arg.optional(key) })], size: 1 },
  faults: { fail: [1] },
  maxSize: 300,
};
const storeOf = (Subject: typeof Store) =>
  system({ Store: Subject }, (it, setup: Setup, { clock }) => new it.Store(setup, clock));

/** One random run only, so that whatever is found is found by the sweep. */
async function failureOf(Subject: typeof Store, more: Partial<ScriptOptions<Setup>> = {}) {
  const mixed = scripts({ ...options, ...more });
  const systems = storeOf(Subject).against({ Store });
  const record = await judge((check) => check.model("p", { ...meta, runs: 1 }, mixed, systems));
  return record.failure;
}

describe("the sweep finds", () => {
  test("nothing in a right answer", async () => {
    expect(await failureOf(class extends Store {}, { maxSize: 5_000 })).toBeUndefined();
  });

  test("a falsy value in an options object", async () => {
    class Falsy extends Store {
      override keys({ before }: { before?: string } = {}) {
        return super.keys(before ? { before } : {});
      }
    }
    expect((await failureOf(Falsy))?.steps).toEqual([
      'set("a", 1) -> undefined',
      'keys({"before":""})',
    ]);
  });

  test("a bug that needs one exact sequence of six writes", async () => {
    class Rare extends Store {
      trail = "";
      override set(key: string, value: unknown) {
        this.trail += `+${key}`;
        if (this.trail !== "+a+b-a-b+b+a") super.set(key, value);
      }
      override delete(key: string) {
        this.trail += `-${key}`;
        return super.delete(key);
      }
    }
    expect((await failureOf(Rare, { faults: {}, depth: 6 }))?.steps).toHaveLength(7);
  });

  test("two options that fail only together", async () => {
    class Pair extends Store {
      override get(key: string) {
        return this.setup.upper && this.setup.trims ? undefined : super.get(key);
      }
    }
    expect((await failureOf(Pair))?.input).toContain('{"upper":true,"trims":true}');
  });

  test("a design that stays broken after a fault", async () => {
    class Stuck extends Store {
      readsLeft = Infinity;
      override fail() {
        this.readsLeft = 2;
      }
      override get(key: string) {
        return this.readsLeft-- > 0 ? super.get(key) : undefined;
      }
    }
    expect((await failureOf(Stuck))?.steps).toContain("fail() -> undefined");
  });

  test("a clean-up that loses an entry after many writes to another key", async () => {
    class Tidy extends Store {
      streak = { key: "", length: 0 };
      override set(key: string, value: unknown) {
        this.streak = { key, length: key === this.streak.key ? this.streak.length + 1 : 1 };
        if (this.streak.length === 64) this.map.clear();
        super.set(key, value);
      }
    }
    expect((await failureOf(Tidy))?.steps?.length).toBeGreaterThan(64);
  });

  test("a design that breaks on sorted input", async () => {
    class Lopsided extends Store {
      last = "";
      rising = 0;
      override set(key: string, value: unknown) {
        [this.rising, this.last] = [key > this.last ? this.rising + 1 : 0, key];
        if (this.rising > 256) throw new RangeError("too deep");
        super.set(key, value);
      }
    }
    expect((await failureOf(Lopsided))?.actual).toBe("threw RangeError: too deep");
  });

  test("a call that fails only on a very large structure", async () => {
    class Spreads extends Store {
      override keys() {
        const keys: string[] = [];
        keys.push(...this.map.keys());
        return keys;
      }
    }
    const mixed = scripts({ ...options, reads: { keys: [1] }, maxSize: 130_000 });
    const store = storeOf(Spreads).refereedBy(() => () => undefined);
    const { failure } = await judge((check) => check.referee("p", meta, mixed, store));
    expect(failure?.steps).toEqual([
      '130,000 calls, from set("k000000", 1) to set("k129999", 1)',
      "keys()",
    ]);
  });

  test("a time that no longer fits 32 bits", async () => {
    class Wraps extends Store {
      override get(key: string) {
        return this.clock.now() >= 2 ** 32 ? undefined : super.get(key);
      }
    }
    expect((await failureOf(Wraps, { gapsMs: [0, 1] }))?.what).toMatch(/at 4294967296 ms: get/);
  });
});

test("the short sequences are all there, up to the names of the keys", () => {
  const mixed = scripts({ writes: { put: [1, key], drop: [1, key] }, maxSize: 1 });
  const swept = new Set(
    (sweepOf(mixed)!() as CallScript[]).map(({ steps }) => steps.map((it) => it.text).join()),
  );
  const letters = ["put", "drop"].flatMap((method) =>
    ["a", "b"].map((it) => call(method, it).text),
  );
  const extend = (words: string[]) => words.flatMap((word) => letters.map((it) => `${word},${it}`));
  const words = extend(extend(extend(['put("a")', 'drop("a")'])));
  expect(words).toHaveLength(128);
  expect(words.filter((word) => !swept.has(word))).toEqual([]);
});

test("every two values of different columns meet", () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 2, maxLength: 5 });
  const property = fc.property(sizes, (lengths) => {
    const columns = lengths.map((length, i) => Array.from({ length }, (_, j) => `${i}.${j}`));
    const rows = coverPairs(columns);
    for (const [i, column] of columns.entries()) {
      const others = columns.slice(i + 1).flat();
      for (const [a, b] of column.flatMap((one) => others.map((other) => [one, other]))) {
        expect(rows.some((row) => row.includes(a!) && row.includes(b!))).toBe(true);
      }
    }
  });
  fc.assert(property, { seed: 1, numRuns: 30 });
});

test("an instant follows the time of its call", () => {
  const mixed = scripts({ writes: { at: [1, arg.instant([-2])] }, gapsMs: [1] });
  const steps = fc.sample(mixed, { seed: 1, numRuns: 20 }).flatMap((script) => script.steps);
  expect(steps.map(({ args }) => args[0])).toEqual(steps.map(({ atMs }) => Math.max(0, atMs! - 2)));
});

describe("a failure", () => {
  test.each([1, 2, 3, 4, 5])('prefers "B" against "a" to surrogates (seed %i)', async (seed) => {
    class Locale extends Store {
      override keys() {
        return [...this.map.keys()].sort((a, b) => a.localeCompare(b, "en"));
      }
    }
    const mixed = scripts({ ...options, reads: { keys: [1] } });
    const systems = storeOf(Locale).against({ Store });
    const { failure } = await judge((check) => check.model("p", meta, mixed, systems), { seed });
    expect(failure).toMatchObject({ expected: '["B","a"]', actual: '["a","B"]' });
  });

  test("points out a clock that stepped back, and starts at 0 ms if it can", async () => {
    class Back extends Store {
      latestMs = 0;
      override set(key: string, value: unknown) {
        this.latestMs = this.clock.now();
        super.set(key, value);
      }
      override get(key: string) {
        return this.clock.now() < this.latestMs ? "wrong" : super.get(key);
      }
    }
    expect((await failureOf(Back, { gapsMs: [5, -3] }))?.steps).toEqual([
      'at 1 ms: set("a", 1) -> undefined',
      'at 0 ms: get("a") (the clock stepped back 1 ms)',
    ]);
  });
});

describe("a system", () => {
  test("answers with listed errors and logs, and reopens", () => {
    class FullError extends Error {}
    const counter = system(
      { FullError },
      (it, _setup: object, { log }) => {
        let opened = 0;
        return () => ({
          opened: (opened += 1),
          add: () => log("evicts"),
          fill: () => {
            throw new (class extends it.FullError {})();
          },
          crash: () => JSON.parse("{") as unknown,
        });
      },
      { throws: ["FullError"] },
    );
    const play = counter.subject(counter.exports, {});
    expect(play(call("add"))).toMatchObject({ text: "evicts" });
    expect(play(call("fill"))).toMatchObject({ text: "throws FullError" });
    expect(() => play(call("crash"))).toThrow(SyntaxError);
    expect([play(call("opened")), play(call("reopen")), play(call("opened"))]).toEqual([
      1,
      undefined,
      2,
    ]);
  });

  test("a wrapper adds steps, and passes the others on", () => {
    const set = system({}, () => withSteps(new Set(), { fill: () => "filled" }));
    const play = set.subject({}, {});
    play(call("add", 1));
    expect([play(call("fill")), play(call("size"))]).toEqual(["filled", 1]);
    expect(() => play(call("missing"))).toThrow("missing is not a function");
  });

  test("a new number never repeats within a script", () => {
    const numbered = scripts({ writes: { set: [1, arg.key(), arg.newNumber()] }, maxSize: 400 });
    const drawn = fc.sample(numbered, { seed: 1, numRuns: 10 });
    for (const { steps, crowd } of [...drawn, ...(sweepOf(numbered)!() as CallScript[])]) {
      const before = Array.from({ length: crowd?.size ?? 0 }, (_, i) => crowd!.stepAt(i));
      const numbers = [...before, ...steps].map(({ args }) => args[1]);
      expect(new Set(numbers).size).toBe(numbers.length);
    }
    expect(drawn[0]!.steps[0]!.args[1]).toBe(1);
  });

  test("variants keep to their calls and setups, and sweep only their stories", () => {
    const stories = [{ setup: {}, steps: [call("set", "a", 1)] }];
    const mixed = scripts({ ...options, where: ({ upper, trims }) => !(upper && trims) });
    const variant = mixed.only("set").with({ setup: { upper: [true] }, stories });
    const drawn = fc.sample(variant, { seed: 1, numRuns: 30 });
    expect(new Set(drawn.flatMap(({ steps }) => steps.map((it) => it.method)))).toEqual(
      new Set(["set"]),
    );
    expect(new Set(drawn.map(({ setup }) => JSON.stringify(setup)))).toEqual(
      new Set(['{"upper":true}']),
    );
    expect(sweepOf(variant)!()).toEqual(stories);
    expect(() => mixed.only("sett")).toThrow("these scripts never call sett");
  });
});
