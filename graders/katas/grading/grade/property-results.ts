import { readFileSync } from "node:fs";
import { languageOf } from "../../../model/language.ts";
import { pythonPaths } from "../../catalog/python-paths.ts";
import { parseStatement } from "../../catalog/statement.ts";
import type { PropertyResult } from "../../../model/grade-report.ts";
import type { Kata } from "../../../model/kata.ts";
import type { SpecPlan } from "../../../model/outcome.ts";
import { type StoppedAt, judgeProperties } from "../judge/judge-properties.ts";
import type { SpecRun } from "../run/run-spec.ts";
import { withLeftOutFields } from "./left-out-fields.ts";
import { attemptRuns } from "./read-run.ts";
import { encodeReplayToken } from "./replay-token.ts";

/** The result of each property, with a replay token for each failure. */
export function propertyResults(
  kata: Kata,
  run: SpecRun,
  plan: SpecPlan,
  hash: string,
  stops: readonly StoppedAt[],
): PropertyResult[] {
  const isPython = plan.subjects.some(({ file }) => languageOf(file) === "python");
  const { statement } = isPython ? pythonPaths(kata.paths) : kata.paths;
  const { rules } = parseStatement(readFileSync(statement, "utf8"));
  const records = attemptRuns(run).flatMap((seedRun) => seedRun.records);
  const results = judgeProperties(run.declared, records, rules, stops, ({ runs }) =>
    plan.replay?.path ? 1 : Math.min(runs, plan.runs ?? runs),
  );
  return withLeftOutFields(results, readFileSync(kata.paths.stub, "utf8")).map((result) => {
    if (result.seed === undefined || result.outcome === "held") return result;
    const { id: property, seed, path = "" } = result;
    const token = {
      kata: kata.slug,
      specHash: hash,
      property,
      seed,
      path,
      pins: plan.subjects[0]?.unaided !== true,
    };
    return { ...result, replay: encodeReplayToken(token) };
  });
}
