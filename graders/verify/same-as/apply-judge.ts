import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { BudgetResult } from "../../content/model/grade-report.ts";
import type { Kata } from "../../content/model/kata.ts";
import type { PlannedSubject } from "../../content/model/outcome.ts";
import type { SubjectsRun } from "../run-subjects.ts";
import type { JudgeRequest, Verdicts } from "./compare-judges.ts";

/**
 * A process that judges subjects with the current or an earlier build of kata:
 * `node apply-judge.js <folder>`, with the request on stdin. It must find its modules in every build since 1c3bc04.
 */

interface Engine {
  specHash(kata: Kata): string;
  loadKata(library: { readonly root: string; readonly packs: readonly [] }, slug: string): Kata;
}
interface Specs {
  runSubjects(kata: Kata, subjects: readonly PlannedSubject[], seed: number): Promise<SubjectsRun>;
}
interface Budgets {
  judgeBudgets(
    kata: Kata,
    file: string,
    options: { readonly only?: readonly string[] },
  ): Promise<BudgetResult[]>;
}

const [, , build = ""] = process.argv;
const load = async (file: string): Promise<unknown> =>
  await import(pathToFileURL(join(build, "dist/graders", file)).href);

const input: string[] = [];
for await (const chunk of process.stdin.setEncoding("utf8")) input.push(chunk as string);
const request = JSON.parse(input.join("")) as JudgeRequest;
const { loadKata, specHash } = (await load("index.js")) as Engine;
const { runSubjects } = (await load("verify/run-subjects.js")) as Specs;
const grading = existsSync(join(build, "dist/graders/grading")) ? "grading/grade" : "grade";
const { judgeBudgets } = (await load(`${grading}/judge-budgets.js`)) as Budgets;

const kata = loadKata({ root: request.root, packs: [] }, request.slug);
const verdicts: Verdicts = { specHash: specHash(kata), points: {}, properties: {}, budgets: {} };
if (request.subjects.length > 0) {
  const { declared, subjects } = await runSubjects(kata, request.subjects, request.seed);
  for (const { id, points } of declared) verdicts.points[id] = `${points} points`;
  for (const [name, { records, end }] of subjects) {
    for (const { id, outcome } of records) {
      verdicts.properties[`${name} ${id}`] = outcome === "held" ? "held" : "broken";
    }
    if (end.kind !== "complete") {
      verdicts.properties[`${name} ${end.kind === "stopped" ? end.property : ""}`] = "broken";
    }
  }
}
for (const { name, file, only } of request.budgets) {
  const results = await judgeBudgets(kata, file, only === undefined ? {} : { only });
  for (const { id, outcome } of results) {
    if (only?.includes(id) !== false) verdicts.budgets[`${name} ${id}`] = outcome;
  }
}
process.stdout.write(JSON.stringify(verdicts));
// vitest, which serves the modules, sets a failing exit code when a wrong answer is caught.
process.exitCode = 0;
