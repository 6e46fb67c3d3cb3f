import type { GradeReport } from "../../model/grade-report.ts";
import type { Grade } from "./grade.ts";

/** Version 1 of the history stored each grade as a full report, with no report file beside it. */
export function isV1Line(line: GradeReport | Grade): line is GradeReport {
  return line.schemaVersion === 1;
}

/** The fields that set a grade from such a line apart from a current one. */
export function v1Fields({ budgets }: GradeReport): Pick<Grade, "schemaVersion" | "measured"> {
  return { schemaVersion: 1, measured: budgets };
}

/** Version 1 counted a `--no-budget` grade as a pass. Whatever that unlocked stays unlocked. */
export function isV1Pass({ schemaVersion, scope, verdict }: Grade): boolean {
  return schemaVersion === 1 && scope === "properties" && verdict === "passed";
}
