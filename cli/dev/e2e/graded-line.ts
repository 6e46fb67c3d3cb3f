import { sampleReport } from "../../../graders/fixtures/sample-report.ts";
import { type GradeReport, PACKAGE_ROOT, readIndex } from "../../../graders/katas/index.ts";
import { gradeOf } from "../../../graders/records/history/grade.ts";

const index = await readIndex({ root: PACKAGE_ROOT });

/** A line of the history, by today's spec of that kata. */
export function gradedLine(
  kata: string,
  verdict: GradeReport["verdict"],
  points: number,
  options: object = {},
  at = "",
): string {
  const specHash = index.find(({ slug }) => slug === kata)?.specHash ?? "0";
  const report = sampleReport({ kata, specHash, verdict, options: { budget: true, ...options } });
  return `${JSON.stringify({ ...gradeOf(report), points, at })}\n`;
}
