import { readFileSync } from "node:fs";
import { inLanguage } from "../../../katas/catalog/in-language.ts";
import { lacksLevel } from "../../../katas/catalog/levels/python-parts.ts";
import { readLevels } from "../../../katas/catalog/levels/read-levels.ts";
import { gradeWrittenLevels } from "../../../katas/grading/grade/grade-written-levels.ts";
import type { Context } from "../../../model/context.ts";
import type { GradeReport } from "../../../model/grade-report.ts";
import { gradeAttempt } from "../../../katas/grading/grade/grade-attempt.ts";
import type { GradeRequest } from "../../../katas/grading/grade/grade-request.ts";
import { mainRulesHold } from "../../../katas/grading/judge/main-rules.ts";
import { decodeLossy } from "../../../model/decode-text.ts";
import { languageOf } from "../../../model/language.ts";
import { levelMinutes } from "../../history/attempts.ts";
import { scopeOf } from "../../history/grade.ts";
import { appendEvent } from "../../history/history-file.ts";
import { hasEmptyFile, hasLevelFile, writeLevel } from "./level-files.ts";
import { openLevel } from "./open-level.ts";

/**
 * Grades an attempt's open levels, or the whole kata if it has none. When their main rules pass, the next level
 * opens. Grading continues if the code already has that level's methods, so a finished solution passes in one run.
 */
export async function gradeInLevels(
  ctx: Context,
  workspace: string,
  request: GradeRequest,
): Promise<GradeReport> {
  const { file } = request;
  const kata = inLanguage(request.kata, languageOf(file));
  const open = openLevel(ctx, kata, file);
  if (open === undefined) return await gradeWrittenLevels(request);
  const levels = readLevels(kata.paths);
  for (let level = 2; level <= open.level; level += 1) {
    if (hasEmptyFile(level, file)) writeLevel(kata, levels, level, file);
  }
  const passedAt = [...(open.attempt.levelsPassedAt ?? [])];
  let judged = open.level;
  // A level that a later release added was never handed out, so the attempt may lack its code.
  const gradeOpen = hasLevelFile(judged, file) ? gradeAttempt : gradeWrittenLevels;
  let report = await gradeOpen({ ...request, level: judged });
  while (passedAt.length < judged && opensNextLevel(report)) {
    if (judged < levels.length) writeLevel(kata, levels, judged + 1, file);
    const at = ctx.now().toISOString();
    appendEvent(ctx, workspace, { event: "level", kata: kata.slug, at, passed: passedAt.push(at) });
    if (judged === levels.length) break;
    // Python has no type check that would find the next level's methods missing.
    if (
      languageOf(file) === "python" &&
      lacksLevel(decodeLossy(readFileSync(file)), levels, judged + 1)
    )
      break;
    const next = await gradeAttempt({ ...request, level: judged + 1 }).catch((error) => {
      // The level stays passed, even if grading the next one is interrupted.
      if (request.signal?.aborted !== true) throw error;
    });
    if (next === undefined || next.verdict === "ungradable") break;
    report = next;
    judged += 1;
  }
  const minutes = levelMinutes({ startedAt: open.attempt.startedAt, levelsPassedAt: passedAt });
  return { ...report, levels: { judged, of: levels.length, minutes } };
}

function opensNextLevel(report: GradeReport): boolean {
  const { properties, verdict, reason, unwrittenLevels } = report;
  if (unwrittenLevels !== undefined) return false;
  const isValid = scopeOf(report) !== "trial" && verdict !== "ungradable" && reason !== "tampered";
  const holds = mainRulesHold(report) || properties.every(({ outcome }) => outcome === "held");
  return isValid && properties.length > 0 && holds;
}
