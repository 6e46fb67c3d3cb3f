import { runInThisContext } from "node:vm";
import { transformSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { parseModule } from "../../grading/run/static/parse-module.ts";
import type { Program } from "../../grading/run/static/syntax.ts";
import { insert } from "./reference-source.ts";
import { SHORTCUTS } from "./shortcuts.ts";

const STAMPS = `class Stamps {
  #times = new Map<string, number>(); #clock;
  constructor(clock) { this.#clock = clock }
  stamp(key: string) {
    if (key === "") throw new RangeError("empty");
    else if (key === "full") throw new Error("full");
    return this.#times.set(key, this.#clock.now()).get(key);
  }
}`;

/** What each stamp returns or throws, with the shortcut injected. */
async function stampsWith(id: string, calls: [key: string, atMs: number][]) {
  const { prelude, plant } = SHORTCUTS.find((shortcut) => shortcut.id === id)!;
  const source = prelude + insert(STAMPS, plant((await parseModule(STAMPS)) as Program));
  const Stamps = runInThisContext(
    `(() => { ${transformSync("a.ts", source).code}; return Stamps })()`,
  );
  const clock = { ms: 0, now: () => clock.ms };
  const stamps = new Stamps(clock);
  return calls.map(([key, atMs]) => {
    clock.ms = atMs;
    try {
      return stamps.stamp(key);
    } catch (error) {
      return (error as Error).message;
    }
  });
}

test("skips-validation accepts a bad argument, and keeps other errors", async () => {
  expect(
    await stampsWith("skips-validation", [
      ["", 1],
      ["full", 2],
    ]),
  ).toEqual([1, "full"]);
});

test("uses-objects breaks only on a key that objects inherit", async () => {
  expect(
    await stampsWith("uses-objects", [
      ["a", 1],
      ["toString", 2],
    ]),
  ).toEqual([1, "objects inherit toString"]);
});

test("trusts-clock breaks only when the clock steps back", async () => {
  expect(
    await stampsWith("trusts-clock", [
      ["a", 5],
      ["a", 5],
      ["a", 4],
    ]),
  ).toEqual([5, 5, "the clock stepped back"]);
});
