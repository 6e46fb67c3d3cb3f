import { join } from "node:path";
import { KataError, isVacant, loadKata } from "../../graders/index.ts";
import { gradeWorksheet } from "../../graders/worksheet/grading/grade-worksheet.ts";
import type { CliContext } from "../context.ts";
import { gradeInLevels } from "../levels/grade-in-levels.ts";
import { levelMinutesText } from "../levels/level-text.ts";
import { levelMinutes, minutesBetween } from "../record/attempts.ts";
import { bestOf, isPass } from "../record/grade.ts";
import { appendReport } from "../record/history-file.ts";
import { readRecords } from "../record/records.ts";
import type { MockEnd } from "../record/rounds.ts";
import { checkRepair, endRepair } from "../repair/end-repair.ts";
import { readRepair } from "../repair/read-repair.ts";
import { scoreText } from "../repair/repair-text.ts";
import { untilInterrupted } from "../terminal/interrupt.ts";
import { interviewFolder, readSheet } from "../worksheet/interview/interview-folder.ts";
import { openSession } from "../worksheet/interview/open-session.ts";
import { verdictText } from "../worksheet/report/report-summary.ts";
import { locateAttempt } from "../workspace/locate-attempt.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import type { OpenMock } from "./open-mock.ts";

/** What the work of a round came to. */
export interface RoundResult extends Pick<MockEnd, "points" | "minutes" | "hints" | "seed"> {
  /** One sentence each. */
  readonly facts: readonly string[];
}

export function resultOf(ctx: CliContext, mock: OpenMock): Promise<RoundResult> {
  if (mock.format === "design") return designResult(ctx, mock);
  return mock.format === "repair" ? repairResult(ctx, mock) : codingResult(ctx, mock);
}

/** The best grade counts, as a half-written next level must not cost the last. */
async function codingResult(
  ctx: CliContext,
  { task, startedAt, plannedMinutes }: OpenMock,
): Promise<RoundResult> {
  const endedAt = ctx.now().toISOString();
  const attemptNow = () => readRecords(ctx).of(task).attempts.at(-1);
  if (attemptNow()?.end === undefined) {
    const { file, workspace } = await locateAttempt({ ...ctx, cwd: findWorkspace(ctx.cwd) }, task);
    const request = { kata: loadKata(ctx, task), file, budget: true };
    const report = await untilInterrupted((signal) =>
      gradeInLevels(ctx, workspace, { ...request, signal }),
    );
    // The seconds that grading takes are not the candidate's.
    appendReport(ctx, workspace, { ...report, times: { ...report.times, startedAt: endedAt } });
    // The round stays open, rather than end with the points that a busy machine left.
    if (report.verdict === "inconclusive") throw new KataError("too-busy");
  }
  const attempt = attemptNow();
  const { end, hints = 0 } = attempt ?? {};
  const grades = (attempt?.grades ?? []).filter(
    ({ at }) => end?.outcome !== "gave-up" || at < end.at,
  );
  const best = grades.find(isPass) ?? bestOf(grades);
  const minutes = minutesBetween(startedAt, end?.at ?? endedAt) ?? 0;
  const inTime = bestOf(
    grades.filter(({ at }) => (minutesBetween(startedAt, at) ?? 0) <= plannedMinutes),
  );
  const failing = (best?.properties ?? [])
    .filter(([, outcome]) => outcome !== "held")
    .map(([id]) => id);
  const over = (best?.budgets ?? [])
    .filter(([, outcome]) => outcome !== "within")
    .map(([id]) => id);
  const levels =
    attempt?.levelsPassedAt === undefined ? undefined : levelMinutesText(levelMinutes(attempt));
  const facts = [
    end?.outcome === "passed" && "Passed: every property and budget holds.",
    end?.outcome === "gave-up" && "You opened the solution; only the grades before that count.",
    levels !== undefined && `Levels passed: ${levels.join(", ") || "none"}.`,
    best?.verdict === "ungradable" && `Your code could not be graded: ${best.reason}.`,
    best?.verdict === "failed" && failing.length > 0 && `Failing: ${failing.join(", ")}.`,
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

async function designResult(ctx: CliContext, mock: OpenMock): Promise<RoundResult> {
  const workspace = findWorkspace(ctx.cwd);
  const dir = join(workspace, mock.folder);
  if (isVacant(interviewFolder(dir).log))
    return { points: 0, minutes: 0, hints: 0, facts: ["The interview did not take place."] };
  const { session, folder } = await openSession(ctx, workspace, { resume: dir });
  const time = { minutes: Math.round(session.at / 60_000), hints: session.hints };
  const sheet = readSheet(folder.worksheet);
  if (sheet === undefined)
    return { ...time, points: 0, facts: ["The worksheet could not be read."] };
  const report = gradeWorksheet(session.system, sheet, {
    hints: false,
    threshold: 60,
    set: session.change?.set ?? {},
  });
  const { computed, matched } = report;
  const points = Math.round(
    (100 * (computed.points + matched.points)) / (computed.of + matched.of),
  );
  return { ...time, points, facts: [verdictText(report)] };
}
