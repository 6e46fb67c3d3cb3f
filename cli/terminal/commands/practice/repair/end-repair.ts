import {
  refuseOversized,
  type GradeReport,
  type RepairResult,
  gradeAttempt,
  judgeRepair,
  loadKata,
} from "../../../../../graders/katas/index.ts";
import { minutesBetween } from "../../../../../graders/records/history/attempts.ts";
import { closeRound } from "../../../../../graders/records/history/close-round.ts";
import type { RepairEnd } from "../../../../../graders/records/history/rounds.ts";
import { readRepair } from "../../../../../graders/rounds/repair/read-repair.ts";
import {
  type Repair,
  repairFile,
  repairStateFile,
} from "../../../../../graders/rounds/repair/repair-folder.ts";
import { findWorkspace } from "../../../../../graders/records/workspace.ts";
import type { CliContext } from "../../../../context.ts";
import { withProgress } from "../../../dialogues/with-progress.ts";

/**
 * Checks a repair's properties. Budgets are skipped, because the base solution may be a slow
 * design.
 */
export async function checkRepair(ctx: CliContext, slug: string): Promise<GradeReport> {
  const request = {
    kata: loadKata(ctx, slug),
    file: repairFile(findWorkspace(ctx.cwd), slug),
    budget: false,
  };
  return await withProgress(ctx, "Checking…", (signal) => gradeAttempt({ ...request, signal }));
}

/** Scores a repair, records it and closes it. Its folder stays. */
export async function endRepair(
  ctx: CliContext,
  slug: string,
  repair: Repair,
  report: GradeReport,
): Promise<{ readonly end: RepairEnd; readonly result: RepairResult }> {
  refuseOversized(report.subject.file);
  const at = ctx.now().toISOString();
  const result = await withProgress(ctx, "Looking for each mistake…", (signal) =>
    judgeRepair(loadKata(ctx, slug), repair, report, signal),
  );
  const end: RepairEnd = {
    seed: repair.seed,
    blind: repair.blind,
    bugs: result.mistakes.length,
    gone: result.mistakes.filter(({ isGone }) => isGone).length,
    broken: result.broken.length,
    linesChanged: result.linesChanged,
    minutes: minutesBetween(repair.startedAt, at) ?? 0,
    points: result.points,
  };
  const workspace = findWorkspace(ctx.cwd);
  closeRound(ctx, {
    stateFile: repairStateFile(workspace, slug),
    isStillOpen: () => readRepair(workspace, slug)?.startedAt === repair.startedAt,
    event: { event: "repaired", kata: slug, at, ...end },
  });
  return { end, result };
}
