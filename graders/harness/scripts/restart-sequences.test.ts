import { expect, test } from "vitest";
import * as arg from "./arg.ts";
import { edgeArguments } from "./edge-scripts.ts";
import { longHistories } from "./large-scripts.ts";
import { type CallTable, recipeOf } from "./recipe.ts";
import { restartSequences } from "./restart-sequences.ts";

const key = arg.key();
const writes: CallTable = { put: [1, key, arg.value()], delete: [1, key], merge: [1] };

function sequencesOf(table: CallTable): string[] {
  const scripts = restartSequences(recipeOf({ writes: table, reads: { size: 1 } }));
  return scripts.map(({ steps }) => steps.map(({ text }) => text).join(" "));
}

test("sequences reach a write between two restarts, after both keys were deleted", () => {
  const sequences = sequencesOf({ ...writes, reopen: [1] });
  expect(sequences[0]).toBe('put("a", 1) reopen() size');
  expect(sequences).toContain(
    'put("a", 1) put("b", 2) delete("a") delete("b") reopen() put("b", 3) reopen() size',
  );
  expect(sequences.filter((text) => /merge|(reopen\(\)|delete\("a"\)) \1/.test(text))).toEqual([]);
});

test("there are none without reopen", () => {
  expect(sequencesOf(writes)).toEqual([]);
});

const transactional = recipeOf({
  writes: { put: [1, key], commit: [1], reopen: [1] },
  reads: { get: [1, key] },
});

test("an edge value is committed and read back after a restart", () => {
  const texts = edgeArguments(transactional).map(({ steps }) => steps.map(({ text }) => text));
  expect(texts.find((steps) => steps.includes('put("")'))?.join(" ")).toContain(
    'commit() reopen() get("")',
  );
});

test("one long history restarts often, and the other only at its end", () => {
  const [often, once] = longHistories(transactional).map(({ steps }) =>
    steps.flatMap(({ method }, i) => (method === "reopen" ? [i] : [])),
  );
  expect(often!.length).toBeGreaterThan(100);
  expect(once).toHaveLength(1);
  expect(once![0]).toBeGreaterThan(600);
});
