import { afterEach, expect, test, vi } from "vitest";
import { judge, meta } from "../../fixtures/judge-property.ts";
import * as arg from "./arg.ts";
import { scripts } from "./scripts.ts";
import { system } from "./system.ts";

afterEach(() => void vi.unstubAllEnvs());

/** A map that stores each key under `stored(key)`. */
const mapWith = (stored: (key: string) => string) =>
  class {
    readonly #values = new Map<string, unknown>();
    set(key: string, value: unknown) {
      this.#values.set(stored(key), value);
    }
    get(key: string) {
      return this.#values.get(stored(key));
    }
  };
const refusing = (isOdd: (key: string) => boolean) => (key: string) => {
  if (isOdd(key)) throw new RangeError("an odd key");
  return key;
};

/** The outcomes of the main property and of the polish property. */
async function outcomes(judgeVersion: number, stored: (key: string) => string, key = arg.key) {
  vi.stubEnv("KATA_PLAN", JSON.stringify({ judgeVersion }));
  const mixed = scripts({
    writes: { set: [1, key(), arg.value()] },
    reads: { get: [1, key()] },
    maxSize: 10,
    historySteps: 10,
  });
  const likeMap = system({ Store: mapWith(stored) }, ({ Store }) => new Store()).against({
    Store: mapWith(String),
  });
  const records = [mixed, mixed.with({ hostileKeys: true })].map((inputs) =>
    judge((check) => check.model("p", { ...meta, runs: 5 }, inputs, likeMap), { judgeVersion }),
  );
  return (await Promise.all(records)).map(({ outcome }) => outcome);
}

test.each([
  ["empty", (key: string) => key === ""],
  ["very long", (key: string) => key.length > 255],
])(
  "refusing a key that is %s broke the idea in version 2, and now costs polish",
  async (_, isOdd) => {
    expect((await outcomes(2, refusing(isOdd)))[0]).toBe("errored");
    expect(await outcomes(3, refusing(isOdd))).toEqual(["held", "errored"]);
  },
);

test("refusing a single space, or normalizing keys, costs polish", async () => {
  const refusesSpace = refusing((key) => key === " ");
  expect(await outcomes(3, refusesSpace)).toEqual(["held", "errored"]);
  expect(await outcomes(3, (key) => key.normalize())).toEqual(["held", "violated"]);
});

test("a key whose edges lack the empty string never gets it", async () => {
  const nonEmpty = (() => arg.key(["a", "b"], ["B"])) as typeof arg.key;
  const refusesEmpty = refusing((key) => key === "");
  expect(await outcomes(3, refusesEmpty, nonEmpty)).toEqual(["held", "held"]);
});
