import { expect, test } from "vitest";
import { BUILT_IN, type ClassState, type ClassTask } from "../class-state.ts";
import { earlierKeys, earlierTasksAfter } from "./earlier-grades.ts";

function task(specHash: string, definitionHash?: string, version = 1) {
  const design = { system: "chat", version, set: {}, maximum: 100, definitionHash };
  return { slug: "designs/chat", specHash, isAdvisory: false, design };
}

function withEdition(stored: ReturnType<typeof task>, edition = 4) {
  return { ...stored, design: { ...stored.design, edition } };
}

/** The runs whose grades the last run would keep. */
function keptAfter(runs: ClassTask[]) {
  let state: ClassState | undefined;
  for (const run of runs)
    state = { katas: [run], earlierTasks: earlierTasksAfter(state, [run], false) } as ClassState;
  return earlierKeys(state!, runs.at(-1)!, "sheet").map(({ specHash }) => specHash);
}

test.each([
  ["two upgrades", [task("a"), task("b", "x"), task("b", "x"), task("c", "x")], ["a", "b"]],
  [
    "an upgrade from a class with an edition",
    [withEdition(task("a", BUILT_IN)), task("b", BUILT_IN)],
    ["a"],
  ],
  [
    "a teacher's change of the edition, which gave new marks, and then upgrades",
    [
      withEdition(task("a", BUILT_IN), 2),
      withEdition(task("b", BUILT_IN), 3),
      task("c", BUILT_IN),
      task("d", BUILT_IN),
    ],
    ["b", "c"],
  ],
  ["a new version of our task", [task("a"), task("b", BUILT_IN, 2)], ["a"]],
  ["a new version of the teacher's task", [task("a"), task("b", "x", 2)], []],
  ["an upgrade, and then the teacher's edit", [task("a"), task("b", "x"), task("c", "y")], []],
  [
    "a run with another task",
    [task("a"), { ...task("b"), slug: "designs/feed" }, task("c", "x")],
    ["a"],
  ],
])("the grades that count after %s", (_, runs, kept) => {
  expect(keptAfter(runs)).toEqual(kept);
});
