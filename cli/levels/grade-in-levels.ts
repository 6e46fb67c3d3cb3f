import { type GradeReport, type GradeRequest, gradeAttempt } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { levelMinutes } from "../record/attempts.ts";
import { scopeOf } from "../record/grade.ts";
import { appendEvent } from "../record/history-file.ts";
import { hasEmptyFile, writeLevel } from "./level-files.ts";
import { openLevel } from "./open-level.ts";

/**
 * Grades the open levels of an attempt, or all of a kata without levels. When they hold, the next one
 * opens. Code that already has its methods is graded on, so a finished solution passes in one go.
 */
export async function gradeInLevels(
  ctx: CliContext,
  workspace: string,
  request: GradeRequest,
): Promise<GradeReport> {
  const { kata, file } = request;
  const open = openLevel(ctx, kata, file);
  if (open === undefined) return await gradeAttempt(request);
  const levels = kata.manifest.levels ?? [];
  for (let level = 2; level <= open.level; level += 1) {
    if (hasEmptyFile(level, file)) writeLevel(kata, levels, level, file);
  }
  const passedAt = [...(open.attempt.levelsPassedAt ?? [])];
  let judged = open.level;
  let report = await gradeAttempt({ ...request, level: judged });
  while (passedAt.length < judged && holdsAll(report)) {
    if (judged < levels.length) writeLevel(kata, levels, judged + 1, file);
    const at = ctx.now().toISOString();
    appendEvent(ctx, workspace, { event: "level", kata: kata.slug, at, passed: passedAt.push(at) });
    if (judged === levels.length) break;
    const next = await gradeAttempt({ ...request, level: judged + 1 }).catch((error) => {
      // The level that passed stays passed, even if the look at the next is cut short.
      if (request.signal?.aborted !== true) throw error;
    });
    if (next === undefined || next.verdict === "ungradable") break;
    report = next;
    judged += 1;
  }
  const minutes = levelMinutes({ startedAt: open.attempt.startedAt, levelsPassedAt: passedAt });
  return { ...report, levels: { judged, of: levels.length, minutes } };
}

function holdsAll(report: GradeReport): boolean {
  const { properties, verdict, reason } = report;
  const counts = scopeOf(report) !== "trial" && verdict !== "ungradable" && reason !== "tampered";
  return counts && properties.length > 0 && properties.every(({ outcome }) => outcome === "held");
}
