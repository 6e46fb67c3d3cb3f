import { expect, test } from "vitest";
import { judge, meta } from "../../fixtures/judge-property.ts";
import { call } from "../calls.ts";
import { fail } from "../violation.ts";
import type { DurableStore } from "./durable-run.ts";
import { type CrashPlan, everyCrashPoint, everyIoError } from "./every-crash-point.ts";
import type { FaultyDisk } from "./faulty-disk.ts";

interface List {
  readonly items: number[];
  add(item: number): void;
}

/** A list of bytes in a log. A record is the byte and its complement. */
function openList(disk: FaultyDisk, bug: string): List {
  const file = disk.file("log");
  const log = file.read(0, file.size);
  const items: number[] = [];
  for (let at = 0; at + 1 < log.length; at += 2) {
    const isValid = bug === "no checksum" ? log[at + 1] !== 0 : log[at]! + log[at + 1]! === 255;
    if (!isValid || log[at] === 0) break;
    items.push(log[at]!);
  }
  const end = 2 * items.length;
  if (bug === "refuses a torn log" && end < log.length) throw new Error("torn");
  if (bug === "rewrites the log" && end < log.length) {
    file.truncate(0);
    file.append(log.subarray(0, end));
    file.sync();
  } else if (bug !== "keeps the tail") file.truncate(end);
  return {
    items,
    add(item) {
      try {
        file.append(Uint8Array.of(item, 255 - item));
        if (bug !== "no sync") file.sync();
      } catch (error) {
        if (bug !== "swallows errors") throw error;
      }
      items.push(item);
    },
  };
}

function listWith(bug: string): DurableStore<List, List> {
  return {
    open: (disk) => openList(disk, bug),
    model: () => {
      const items: number[] = [];
      return { items, add: (item) => void items.push(item) };
    },
    contents: ({ items }) => items,
  };
}

const plan = { steps: [call("add", 1), call("add", 2)], after: [call("add", 3)] };

async function failureOf(run: () => void) {
  return (await judge((check) => check.vector("p", meta, [0], run))).failure;
}

function crash(bug: string, changes: Partial<CrashPlan> = {}) {
  return failureOf(() => everyCrashPoint(listWith(bug), { ...plan, ...changes }));
}

test("a correct store survives every crash and I/O error", async () => {
  expect(await crash("none", { crashesAgain: true })).toBeUndefined();
  let errors = 0;
  everyIoError(listWith("none"), plan, () => (errors += 1));
  expect(errors).toBe(4);
});

test.each<[string, Partial<CrashPlan>, Partial<CrashPlan>]>([
  ["no checksum", {}, { damage: ["prefix", "zeros"] }],
  ["keeps the tail", { damage: ["prefix"] }, { damage: ["prefix"], after: [] }],
  ["rewrites the log", { crashesAgain: true }, {}],
])("the bug '%s' is found with %j, but not with %j", async (bug, finds, misses) => {
  expect(await crash(bug, finds)).toBeDefined();
  expect(await crash(bug, misses)).toBeUndefined();
});

test("a failure tells the story of the crash", async () => {
  expect(await crash("no sync")).toMatchObject({
    what: "the contents after step 4",
    expected: "[1]",
    actual: "[]",
    steps: [
      "open()",
      "add(1): wrote bytes 1–2 of log",
      "POWER OFF: log kept 0 of its 2 unsynced bytes",
      "reopen()",
    ],
  });
});

test("a failure names both outcomes of an interrupted call", async () => {
  const failure = await crash("no checksum", { damage: ["bit-flip"], steps: [call("add", 2)] });
  expect(failure).toMatchObject({ expected: "[], or [2] with all of add(2)", actual: "[3]" });
});

test("a call that returns despite a crash counts as done", async () => {
  expect((await crash("swallows errors"))?.steps?.[1]).toContain("yet the call returned");
});

test("a recovery that throws is a failure", async () => {
  expect(await crash("refuses a torn log")).toMatchObject({ actual: "threw Error: torn" });
});

test("the first opening crashes too, unless there are steps before", async () => {
  const store: DurableStore<List, List> = {
    ...listWith("none"),
    open: (disk) => {
      if (disk.list().length === 0) disk.create("header").append(Uint8Array.of(1));
      disk.open("header").read(0, 1);
      disk.open("header").sync();
      return openList(disk, "none");
    },
  };
  const failure = await failureOf(() => everyCrashPoint(store, plan));
  expect(failure?.steps?.[0]).toBe("open(): created header; CRASH just after create()");
  expect(await failureOf(() => everyCrashPoint(store, { ...plan, before: [] }))).toBeUndefined();
});

test("an I/O error must reach the caller, and the inspection gets the story", async () => {
  const swallowed = await failureOf(() => everyIoError(listWith("swallows errors"), plan, () => 0));
  expect(swallowed).toMatchObject({ expected: "throws the disk's error", actual: "returned" });
  const inspected = await failureOf(() =>
    everyIoError(listWith("none"), plan, () => fail("the list", "failed", "working")),
  );
  expect(inspected?.steps?.at(-1)).toBe("add(1): wrote bytes 1–1 of log; I/O ERROR in append()");
});
