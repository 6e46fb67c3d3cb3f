import { KataError, loadKata } from "../../../../../graders/katas/index.ts";
import { gradeInLevels } from "../../../../../graders/records/attempts/levels/grade-in-levels.ts";
import type { OpenMock } from "../../../../../graders/rounds/lifecycle/open-mock.ts";
import { levelMinutes, minutesBetween } from "../../../../../graders/records/history/attempts.ts";
import {
  bestOf,
  failingIn,
  isPass,
  isSolving,
} from "../../../../../graders/records/history/grade.ts";
import { appendReport } from "../../../../../graders/records/history/history-file.ts";
import { readRecords } from "../../../../../graders/records/history/records.ts";
import type { RoundResult } from "../../../../../graders/rounds/lifecycle/record-mock.ts";
import { readRepair } from "../../../../../graders/rounds/repair/read-repair.ts";
import { locateAttempt } from "../../../../../graders/records/attempts/locate-attempt.ts";
import { findWorkspace } from "../../../../../graders/records/workspace.ts";
import type { CliContext } from "../../../../context.ts";
import { designResult } from "../../../../workspace/rounds/design/design-result.ts";
import { scalingResult } from "../../../../workspace/rounds/system/scaling-result.ts";
import { GradeProgressLine } from "../../../io/grade-progress.ts";
import { levelMinutesText } from "../../../../ui/grade/level-minutes.ts";
import { untilInterrupted } from "../../../io/interrupt.ts";
import { checkRepair, endRepair } from "../repair/end-repair.ts";
import { scoreText } from "../repair/repair-text.ts";
import { runLoad } from "./scaling-round.ts";

export async function resultOf(ctx: CliContext, mock: OpenMock): Promise<RoundResult> {
  if (mock.isScaling === true) return scalingResult(mock, await runLoad(ctx, mock));
  if (mock.format === "design") return await designResult(ctx, mock);
  return await (mock.format === "repair" ? repairResult(ctx, mock) : codingResult(ctx, mock));
}

/**
 * The best grade counts, so that a half-written level does not cost the points of the previous one.
 */
async function codingResult(
  ctx: CliContext,
  { task, startedAt, plannedMinutes }: OpenMock,
): Promise<RoundResult> {
  const endedAt = ctx.now().toISOString();
  const attemptNow = () => readRecords(ctx).of(task).attempts.at(-1);
  const before = attemptNow();
  const isSolved = before?.end?.outcome === "solved";
  // Polish that was added after the solving grade still earns its points.
  if (before?.end === undefined || (isSolved && !before.grades.some(isPass))) {
    const { file, workspace } = await locateAttempt({ ...ctx, cwd: findWorkspace(ctx.cwd) }, task);
    const request = { kata: loadKata(ctx, task), file, budget: true };
    const progress = new GradeProgressLine(ctx);
    const report = await untilInterrupted((signal) =>
      gradeInLevels(ctx, workspace, { ...request, signal, onProgress: (it) => progress.show(it) }),
    ).finally(() => progress.clear());
    // Grading time does not count against the candidate.
    appendReport(ctx, workspace, { ...report, times: { ...report.times, startedAt: endedAt } });
    // Keep the round open instead of recording a score that a busy machine lowered.
    if (report.verdict === "inconclusive" && !isSolved) throw new KataError("too-busy");
  }
  const attempt = attemptNow();
  const { end, hints = 0 } = attempt ?? {};
  const grades = (attempt?.grades ?? []).filter(
    ({ at }) => end?.outcome !== "gave-up" || at < end.at,
  );
  // The clock stops at the first of the best solving grades.
  const solving = bestOf(grades.filter(isSolving).toReversed());
  const best = solving ?? bestOf(grades);
  const minutes = minutesBetween(startedAt, solving?.at ?? end?.at ?? endedAt) ?? 0;
  const inTime = bestOf(
    grades.filter(({ at }) => (minutesBetween(startedAt, at) ?? 0) <= plannedMinutes),
  );
  const { idea = [], polish = [] } = best === undefined ? {} : failingIn(best);
  const over = (best?.budgets ?? [])
    .filter(([, outcome]) => outcome !== "within")
    .map(([id]) => id);
  const levels =
    attempt?.levelsPassedAt === undefined ? undefined : levelMinutesText(levelMinutes(attempt));
  const facts = [
    end?.outcome === "solved" && "Solved: the idea and the budgets hold.",
    end?.outcome === "gave-up" && "You opened the solution; only the grades before that count.",
    levels !== undefined && `Levels passed: ${levels.join(", ") || "none"}.`,
    best?.verdict === "ungradable" && `Your code could not be graded: ${best.reason}.`,
    best?.verdict === "failed" && idea.length > 0 && `Failing: ${idea.join(", ")}.`,
    best?.verdict === "failed" && polish.length > 0 && `Left to polish: ${polish.join(", ")}.`,
    over.length > 0 && `Not within budget: ${over.join(", ")}.`,
    minutes > plannedMinutes && `When time was up, you had ${inTime?.points ?? 0} points.`,
  ];
  return { points: best?.points ?? 0, minutes, hints, facts: facts.filter((it) => it !== false) };
}

async function repairResult(ctx: CliContext, { task, startedAt }: OpenMock): Promise<RoundResult> {
  const open = readRepair(findWorkspace(ctx.cwd), task);
  const ended =
    open === undefined ? undefined : await endRepair(ctx, task, open, await checkRepair(ctx, task));
  const end = readRecords(ctx)
    .of(task)
    .repairs.find(({ at }) => at >= startedAt);
  if (end === undefined) throw new KataError("no-repair", { slug: task });
  const mistakes = (ended?.result.mistakes ?? []).map(
    ({ bug, isGone }) => `${isGone ? "Fixed" : "Missed"}: ${bug}`,
  );
  return {
    points: end.points,
    minutes: end.minutes,
    hints: 0,
    seed: end.seed,
    facts: [`${scoreText(end)}.`, ...mistakes],
  };
}
