import { expect, test } from "vitest";
import { judge, meta } from "../fixtures/judge-property.ts";
import { call } from "./calls.ts";

type Take = (taken: number[]) => unknown;

const refuse = (): never => {
  throw new RangeError("too few");
};

function judgeTake(take: Take): ReturnType<typeof judge> {
  return judge((check) =>
    check.rejects("p", meta, {
      given: () => {
        const taken: number[] = [];
        return { taken, take: () => take(taken) };
      },
      unchanged: async ({ taken }) => taken,
      RangeError: [call("take", 0)],
    }),
  );
}

test.each<[string, Take]>([
  ["throws", refuse],
  ["rejects", async () => refuse()],
])("check.rejects accepts a call that %s", async (_, take) => {
  expect(await judgeTake(take)).toMatchObject({ outcome: "held", runs: 1 });
});

test.each<[string, Take]>([
  ["returned 1", () => 1],
  ["resolved to 1", async () => 1],
  ["resolved to RangeError: late", async () => new RangeError("late")],
  ["threw SyntaxError", () => JSON.parse("{")],
  ["rejected with TypeError: no", () => Promise.reject(new TypeError("no"))],
  ['rejected with "RangeError"', () => Promise.reject("RangeError")],
  ["returned a promise that is still pending", () => new Promise(() => undefined)],
])("check.rejects reports a call that %s", async (actual, take) => {
  expect((await judgeTake(take)).failure).toMatchObject({
    what: "take(0)",
    expected: "throws or rejects with RangeError",
    actual: expect.stringContaining(actual),
  });
});

test.each<[string, Take]>([
  ["rejected", async (taken) => taken.push(0) && refuse()],
  [
    "threw",
    (taken) => {
      void Promise.resolve().then(() => taken.push(0));
      refuse();
    },
  ],
])("check.rejects notices a change after a call that %s", async (verb, take) => {
  expect((await judgeTake(take)).failure).toMatchObject({
    what: `the state after take(0) ${verb}`,
    expected: "[]",
    actual: "[0]",
  });
});

test("check.rejects takes a list of cases, which may allow several errors", async () => {
  const record = await judge((check) =>
    check.rejects("p", meta, [
      { call: "first()", error: ["TypeError", "RangeError"], run: async () => refuse() },
      { call: "second()", error: "TypeError", run: async () => refuse() },
    ]),
  );
  expect(record.failure).toMatchObject({ what: "second()" });
});
