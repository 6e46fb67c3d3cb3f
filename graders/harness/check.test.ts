import { execFileSync } from "node:child_process";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { PropertyRecord } from "../model/outcome.ts";
import { PACKAGE_ROOT } from "../files/package-root.ts";
import { judge, meta } from "../fixtures/judge-property.ts";
import { Check } from "./check.ts";
import { close, equal, holds, throws, within } from "./violation.ts";

/**
 * Judges a property with a limit of 200 ms, on a clock that moves only when the predicate adds to `nowMs`.
 * fast-check captures its clock when it loads, so this takes a new process.
 */
function judgeOnManualClock(examples: unknown[], predicate: string): PropertyRecord {
  const script = `
    import { runOnClock } from "./dist/graders/katas/grading/run/run-on-clock.js";
    let nowMs = 0;
    await runOnClock(() => nowMs);
    const { default: fc } = await import("fast-check");
    const { Check } = await import("./dist/graders/harness/check.js");
    const { runProperty } = await import("./dist/graders/harness/run-property.js");
    const check = new Check();
    const meta = ${JSON.stringify({ ...meta, limitMs: 200, examples })};
    check.property("p", meta, fc.constant(meta.examples[0]), ${predicate});
    const record = await runProperty({ name: "subject" }, check.runners[0], { seed: 1 });
    process.stdout.write(JSON.stringify(record));`;
  const args = ["--input-type=module", "--eval", script];
  return JSON.parse(execFileSync(process.execPath, args, { cwd: PACKAGE_ROOT, encoding: "utf8" }));
}

describe("check.property", () => {
  test("holds for all inputs and counts its runs", async () => {
    const record = await judge((check) => check.property("p", meta, fc.nat(), () => undefined));
    expect(record).toMatchObject({ outcome: "held", runs: 100 });
    const fewer = await judge((check) => check.property("p", meta, fc.nat(), () => undefined), {
      runs: 7,
    });
    expect(fewer.runs).toBe(7);
  });

  test("shrinks a violation and replays it by seed and path", async () => {
    const declare = (check: Check): void =>
      check.property("p", meta, fc.nat(1_000), (n) => equal(n < 100, true, `n is ${n}`));
    const record = await judge(declare);
    expect(record).toMatchObject({
      outcome: "violated",
      failure: { what: "n is 100", input: "100", expected: "true", actual: "false" },
    });
    expect(record.cutShort).toBeUndefined();
    const replay = { seed: record.seed, path: record.path ?? "" };
    const again = await judge(declare, { replay });
    expect(again).toMatchObject({
      outcome: "violated",
      runs: 1,
      shrinks: 0,
      failure: record.failure,
    });
  });

  test("shrinks for a counted number of runs, however long they take", async () => {
    const endless = new (class extends fc.Arbitrary<number> {
      generate = () => new fc.Value(0, undefined);
      canShrinkWithoutContext = (n: unknown): n is number => typeof n === "number";
      shrink = (n: number) => fc.Stream.of(new fc.Value(n + 1, undefined));
    })();
    const fail = (n: number): void => equal(n, -1, "n");
    const record = await judge((check) => check.property("p", meta, endless, fail));
    expect(record).toMatchObject({ outcome: "violated", shrinks: 999, failure: { input: "999" } });
    expect(record.cutShort).toBeUndefined();
  });

  test("shows the async input that was still running when time ran out", () => {
    const record = judgeOnManualClock(
      ["quick", "stuck"],
      `async (input) => {
        nowMs += input === "stuck" ? 190 : 10;
        if (input === "stuck") await new Promise(() => {});
      }`,
    );
    expect(record).toMatchObject({ outcome: "too-slow", failure: { input: '"stuck"' } });
  });

  test("tries its examples first", async () => {
    const record = await judge((check) =>
      check.property("p", { ...meta, examples: [77] }, fc.constant(1), (n) => equal(n, 1, "n")),
    );
    expect(record).toMatchObject({ outcome: "violated", failure: { input: "77" } });
  });

  test("awaits an async predicate", async () => {
    const record = await judge((check) =>
      check.property("p", meta, fc.nat(), async (n) => {
        await Promise.resolve();
        equal(n, -1, "n");
      }),
    );
    expect(record).toMatchObject({ outcome: "violated", failure: { input: "0" } });
  });

  test("rejects a promise that would never be awaited", async () => {
    const predicate = (): Promise<void> => Promise.reject(new Error("lost"));
    const record = await judge((check) => check.property("p", meta, fc.nat(), predicate));
    expect(record.failure?.actual).toContain("write p as an async function");
  });

  test("distinguishes an exception in the subject from a violation", async () => {
    const record = await judge((check) =>
      check.property("p", meta, fc.nat(), () => {
        throw new TypeError("no");
      }),
    );
    expect(record).toMatchObject({
      outcome: "errored",
      failure: { actual: "threw TypeError: no" },
    });
  });

  test("times out between two runs and reports the size of the slowest input", () => {
    const lists = [["a"], Array(40).fill("a")];
    const record = judgeOnManualClock(lists, "(list) => void (nowMs += 4 * list.length)");
    // The examples take 4 and 160 ms, and nine more runs of 4 ms use up the rest.
    expect(record).toMatchObject({ outcome: "too-slow", runs: 11 });
    expect(record.failure?.what).toMatch(/took longest: 160 ms, a list of 40$/);
  });
});

test("check.model reports the steps up to the first difference", async () => {
  const record = await judge((check) =>
    check.model(
      "p",
      meta,
      fc.record({ setup: fc.constant(2), steps: fc.array(fc.constantFrom("up", "down")) }),
      {
        subject: (limit) => {
          let level = 0;
          return (step) => (level = Math.min(limit, level + (step === "up" ? 1 : -1)));
        },
        model: () => {
          let level = 0;
          return (step) => (level += step === "up" ? 1 : -1);
        },
      },
    ),
  );
  expect(record.failure).toMatchObject({
    steps: ['"up" -> 1', '"up" -> 2', '"up"'],
    expected: "3",
    actual: "2",
  });
});

/** Returns 1, 2, 3 and so on. When broken, it gets stuck at 3. */
const tickets = (broken: boolean) => (): ((step: string) => number) => {
  let next = 0;
  return (step) => {
    if (step === "faulty") throw new TypeError("no");
    next += broken && next === 3 ? 0 : 1;
    return next;
  };
};
const onceEach = (): ((step: string, ticket: number) => void) => {
  const out = new Set<number>();
  return (_, ticket) => {
    holds(!out.has(ticket), "the ticket", "one that is free", String(ticket));
    out.add(ticket);
  };
};

test("check.referee judges each answer against earlier ones and reports the steps", async () => {
  const scripts = fc.record({ setup: fc.constant(0), steps: fc.array(fc.constant("draw")) });
  const play = (broken: boolean): Promise<PropertyRecord> =>
    judge((check) =>
      check.referee("p", meta, scripts, { subject: tickets(broken), referee: onceEach }),
    );
  expect(await play(false)).toMatchObject({ outcome: "held", runs: 100 });
  expect(await play(true)).toMatchObject({
    outcome: "violated",
    failure: {
      what: 'step 4: "draw": the ticket',
      steps: ['"draw" -> 1', '"draw" -> 2', '"draw" -> 3', '"draw"'],
      expected: "one that is free",
      actual: "3",
    },
  });
});

test("check.referee reports a step that threw", async () => {
  const scripts = fc.record({ setup: fc.constant(0), steps: fc.constant(["draw", "faulty"]) });
  const subject = tickets(false);
  const threw = await judge((check) =>
    check.referee("p", meta, scripts, { subject, referee: onceEach }),
  );
  expect(threw).toMatchObject({
    outcome: "errored",
    failure: { what: 'step 2: "faulty"', actual: "threw TypeError: no" },
  });
});

describe("tables", () => {
  test("check.vector stops at the first row that fails", async () => {
    const record = await judge((check) =>
      check.vector("p", meta, [1, 2, 3], (n) => equal(n < 2, true, "n")),
    );
    expect(record).toMatchObject({ outcome: "violated", runs: 2, failure: { input: "2" } });
  });

  test.each([
    [() => undefined, "violated", "returned undefined"],
    [
      () => {
        throw new TypeError("t");
      },
      "violated",
      "threw TypeError: t",
    ],
    [
      () => {
        throw new RangeError("r");
      },
      "held",
      undefined,
    ],
  ])("check.throws judges the error by its name (%#)", async (run, outcome, actual) => {
    const record = await judge((check) =>
      check.throws("p", meta, [{ call: "f()", error: "RangeError", run }]),
    );
    expect(record.outcome).toBe(outcome);
    expect(record.failure?.actual).toBe(actual);
  });

  test("check.throws detects state changed by the failing call", async () => {
    let state = 0;
    const run = (): never => {
      state += 1;
      throw new RangeError("r");
    };
    const record = await judge((check) =>
      check.throws("p", meta, [{ call: "f()", error: "RangeError", run, unchanged: () => state }]),
    );
    expect(record).toMatchObject({ outcome: "violated", failure: { expected: "0", actual: "1" } });
  });
});

test("a property ID cannot be used twice", () => {
  const check = new Check();
  check.vector("p", meta, [1], () => undefined);
  expect(() => check.vector("p", meta, [1], () => undefined)).toThrow('"p" is used twice');
});

test("close and within", () => {
  expect(() => close(1, 1 + 1e-10, "x")).not.toThrow();
  expect(() => close(0, 1e-13, "x")).not.toThrow();
  expect(() => close(1, 1.001, "x")).toThrow();
  expect(() => close(Number.NaN, 1, "x")).toThrow();
  expect(() => close(Number.POSITIVE_INFINITY, 1, "x")).toThrow();
  expect(() => close(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, "x")).not.toThrow();
  expect(() => within(2, 1, 2, "x")).not.toThrow();
  expect(() => within(Number.NaN, 1, 2, "x")).toThrow();
  expect(() => throws(() => 1, "Error", "x")).toThrow();
});
