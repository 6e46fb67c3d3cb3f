import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findSystems } from "../../../designs/task/find-systems.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { FLAW_SKILLS } from "./flaw-skills.ts";
import { QUESTION_SKILLS } from "./question-skills.ts";

interface Task {
  readonly questions?: object;
  readonly requests: Record<string, { flaws?: unknown }>;
}

const TASKS = [...findSystems(PACKAGE_ROOT)].map(([system, file]) => ({
  system,
  ...(JSON.parse(readFileSync(file, "utf8")) as { design: Task }).design,
}));

test("every question of our tasks has a skill, or is listed as having none", () => {
  const questions = TASKS.flatMap((it) =>
    Object.keys(it.questions ?? {}).map((id) => `${it.system}.${id}`),
  );
  expect([...QUESTION_SKILLS.keys()].toSorted()).toEqual(questions.toSorted());
});

test("a request whose flaws have a skill does have flaws", () => {
  const flawed = TASKS.flatMap(({ system, requests }) =>
    Object.keys(requests).flatMap((id) => (requests[id]?.flaws ? `${system}.${id}` : [])),
  );
  expect([...FLAW_SKILLS.keys()].filter((it) => !flawed.includes(it))).toEqual([]);
});
