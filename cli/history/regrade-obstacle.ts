import { readFileSync } from "node:fs";
import { type Kata, MAX_BYTES, readLevels, stubAtLevel, readInput } from "../../graders/index.ts";
import { tokensOf } from "../class/similar/tokens.ts";
import { isWhole } from "../record/grade.ts";
import type { KataRecord } from "../record/kata-record.ts";
import { writeProblem } from "../workspace/write-problem.ts";
import type { AttemptToRegrade } from "./attempts-to-regrade.ts";

/** Why a new grade of this file would say nothing about the user's work; undefined when it would. */
export function regradeObstacle(
  kata: Kata,
  { file, grade }: AttemptToRegrade,
  { best, attempts }: KataRecord,
): string | undefined {
  const own = attempts.at(-1)?.grades ?? [];
  const hasStartedOver = best !== undefined && !own.includes(best) && !own.some(isWhole);
  if (grade === undefined && hasStartedOver)
    return `the code that was graded is gone or changed. Grade what you have: kata grade ${kata.slug}`;
  let source: string;
  try {
    source = readInput(file, MAX_BYTES.attempt).toString();
  } catch (error) {
    return `its file cannot be read: ${writeProblem(error)}`;
  }
  return isStub(kata, source) ? "it is still the untouched stub" : undefined;
}

/** By its tokens: another release wrote other comments, and an editor may change the layout. */
function isStub({ paths }: Kata, source: string): boolean {
  const stub = readFileSync(paths.stub, "utf8");
  const levels = readLevels(paths);
  const stubs = levels.length === 0 ? [stub] : [stub, stubAtLevel(stub, levels, 1)];
  const shape = tokensOf(source).join(" ");
  return stubs.some((text) => tokensOf(text).join(" ") === shape);
}
