import { expect, test } from "vitest";
import { explore, type Machine, shortestFailure } from "./search.ts";

function counter(target: number): Machine<number, string> {
  return {
    start: 1,
    movesFrom: (value) => [
      { event: "add 1", state: value + 1 },
      { event: "double", state: value * 2 },
    ],
    hasFailed: (value) => value === target,
  };
}

test("the run is a shortest one, and of those the one with the earliest moves", () => {
  const run = shortestFailure(counter(10));
  expect(typeof run !== "string" && run.map(({ event, state }) => `${event}: ${state}`)).toEqual([
    "add 1: 2",
    "double: 4",
    "add 1: 5",
    "double: 10",
  ]);
});

test("a machine is safe once all its states have been seen", () => {
  const movesFrom = (value: number) => [{ event: "add 1", state: (value + 1) % 3 }];
  expect(shortestFailure({ ...counter(5), movesFrom })).toBe("safe");
});

test("the search gives up at its limit", () => {
  // The search sees 1, 2, 3, 4 and 6 before it reaches 5.
  expect(shortestFailure(counter(5), 4)).toBe("gave-up");
  expect(shortestFailure(counter(5), 5)).toHaveLength(3);
});

/** Two threads of two steps each. A state is the order so far. */
function interleavings(hasFailed: (order: string) => boolean): Machine<string, string> {
  const movesFrom = (order: string) =>
    ["a", "b"]
      .filter((it) => order.split(it).length <= 2)
      .map((it) => ({ event: it, state: order + it }));
  return { start: "", movesFrom, hasFailed };
}

test("an exploration counts every run, and lists the failing ones, the shortest first", () => {
  const found = explore(
    interleavings((order) => order === "abab" || order === "bb"),
    100,
  );
  // The six orders are aabb, abab, abba, baab, baba and bbaa. Random picks give abab 1/8, and bb 1/4.
  expect(found).toMatchObject({ isComplete: true, count: 6, failing: 2, failureChance: 3 / 8 });
  expect([...found.failures()].map((run) => run.at(-1)?.state)).toEqual(["bb", "abab"]);
});

test("an exploration that reaches its limit says so, and keeps the failures that it has found", () => {
  const found = explore(
    interleavings((order) => order === "ab"),
    5,
  );
  expect(found.isComplete).toBe(false);
  expect([...found.failures()]).toHaveLength(1);
});
