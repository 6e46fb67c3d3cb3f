import { expect, test } from "vitest";
import { BUILT_IN, type ClassState, type ClassTask } from "../class-state.ts";
import { earlierKeys, earlierTasksAfter } from "./earlier-grades.ts";

function task(specHash: string, definitionHash?: string, version = 1) {
  const design = { system: "chat", version, edition: 3, set: {}, maximum: 100, definitionHash };
  return { slug: "designs/chat", specHash, isAdvisory: false, design };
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
