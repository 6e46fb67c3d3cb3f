import type { GradeReport } from "../../../graders/model/index.ts";

/** What each kata has gained since release 0.3.0. An attempt from before then lacks it. */
const ADDED: ReadonlyMap<string, readonly string[]> = new Map([
  ["cache-admission", ["AdmissionPolicy"]],
  ["canary-rollout", ["planRollout"]],
  ["geo-blocking", ["issuePass", "edgeAccepts"]],
]);

/** The next step for an attempt that cannot be graded because it lacks a part that its kata has gained. */
export function upgradeStep({ kata, detail = "", typeProblems }: GradeReport): string | undefined {
  const names = ADDED.get(kata) ?? [];
  const problems = [detail, ...typeProblems.map(({ message }) => message)].join(" ");
  const lacks = (name: string): boolean =>
    problems.includes(`does not export ${name}`) || problems.includes(`'${name}' is missing`);
  if (!names.some(lacks)) return undefined;
  return `This kata has gained ${names.join(" and ")} since release 0.3.0. An earlier pass still counts. Read what to add: kata show ${kata}`;
}
