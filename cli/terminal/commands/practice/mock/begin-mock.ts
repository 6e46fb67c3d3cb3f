import { KataError, findKata, readLevels, readRound } from "../../../../../graders/katas/index.ts";
import { startMock } from "../../../../../graders/rounds/lifecycle/start-mock.ts";
import type { OpenMock } from "../../../../../graders/rounds/lifecycle/open-mock.ts";
import { designLevel } from "../../../../../graders/rounds/design/choose-system.ts";
import { readRecords } from "../../../../../graders/records/history/records.ts";
import { LEVELS } from "../../../../../graders/rounds/design/session-event.ts";
import {
  SYSTEMS_CHAPTER,
  WHOLE_SYSTEM_MINUTES,
} from "../../../../../graders/rounds/coding/choose-kata.ts";
import { suggestTask } from "../../../../../graders/study/status/suggest-task.ts";
import { FORMATS, type Format } from "../../../../../graders/records/history/rounds.ts";
import { beginScaling } from "../../../../../graders/rounds/system/play-scaling.ts";
import { startAttempt } from "../../../../../graders/records/attempts/start-attempt.ts";
import { findWorkspace } from "../../../../../graders/records/workspace.ts";
import type { CliContext } from "../../../../context.ts";
import { openSession } from "../../../../workspace/rounds/design/open-session.ts";
import { requireProof } from "../../../../workspace/katas/require-proof.ts";
import { requireOneOf } from "../../../../../graders/model/require-one-of.ts";
import { withProgress } from "../../../dialogues/with-progress.ts";
import { backupLine } from "../../../../ui/start-text.ts";
import { wrap } from "../../../../ui/text/wrap.ts";
import type { ArgsOf } from "../../args-of.ts";
import { beginRepair } from "../repair/begin-repair.ts";
import type { MOCK } from "../usage.ts";

const LENGTHS = [45, 60, 90];
const DESIGN_LENGTHS = [35, ...LENGTHS];
const DEFAULT_MINUTES: Readonly<Record<Format, number>> = {
  coding: 45,
  levels: 90,
  repair: 45,
  design: 45,
  system: 45,
};

/** Chooses a task, writes its files and starts the clock. @throws KataError `bad-option`, `no-task`, `solution-locked` */
export async function beginMock(ctx: CliContext, args: ArgsOf<typeof MOCK>): Promise<OpenMock> {
  const { why, ...round } = await chooseRound(ctx, args);
  if (round.format === "system") {
    const kata = await findKata(ctx, round.task);
    if (round.plannedMinutes < WHOLE_SYSTEM_MINUTES && readRound(kata.paths) !== undefined) {
      await requireProof(ctx, kata);
      return await withProgress(ctx, "Putting the service under load…", (signal) =>
        beginScaling(ctx, kata, round.plannedMinutes, signal),
      );
    }
    if (args.minutes === undefined) round.plannedMinutes = WHOLE_SYSTEM_MINUTES;
  }
  const { format, task, plannedMinutes } = round;
  const workspace = findWorkspace(ctx.cwd);
  // This only checks the options, so that a typo leaves no round open.
  if (format === "design")
    await openSession(ctx, workspace, { ...args, system: task, minutes: plannedMinutes });
  else await writeTask(ctx, format, task, plannedMinutes, args);
  if (why !== undefined) ctx.stderr.write(`${wrap(why, ctx.columns)}\n`);
  return startMock(ctx, round);
}

/** The round that the options ask for, with defaults filled in. Nothing is written. */
export async function chooseRound(
  ctx: CliContext,
  args: ArgsOf<typeof MOCK>,
): Promise<
  Pick<OpenMock, "format" | "task" | "plannedMinutes" | "level"> & { readonly why?: string }
> {
  const format = requireOneOf("mock", "--format", args.format ?? "coding", FORMATS);
  const lengths = format === "design" ? DESIGN_LENGTHS : LENGTHS;
  const minutes = args.minutes ?? DEFAULT_MINUTES[format];
  const plannedMinutes = requireOneOf("mock", "--minutes", minutes, lengths);
  const asked =
    args.level === undefined ? undefined : requireOneOf("mock", "--level", args.level, LEVELS);
  const level = format === "design" ? (asked ?? designLevel(readRecords(ctx))) : asked;
  const round = { format, plannedMinutes, ...(level !== undefined && { level }) };
  if (args.task !== undefined) return { ...round, task: args.task };
  return { ...round, ...(await suggestTask(ctx, format, plannedMinutes, level)) };
}

async function writeTask(
  ctx: CliContext,
  format: Format,
  slug: string,
  timed: number,
  { seed, giveUp }: ArgsOf<typeof MOCK>,
): Promise<void> {
  const kata = await findKata(ctx, slug);
  await requireProof(ctx, kata);
  if (format === "repair") {
    await beginRepair(ctx, slug, { seed, giveUp });
    return;
  }
  if (format === "levels" && readLevels(kata.paths).length === 0) {
    throw new KataError("no-task", {
      format,
      why: `${slug} has no levels`,
      next: "Leave out --task, or use --format coding.",
    });
  }
  if (format === "system" && kata.chapter !== SYSTEMS_CHAPTER) {
    throw new KataError("no-task", {
      format,
      why: `${slug} is not a whole system`,
      next: "Leave out --task, or choose one: kata list --chapter systems",
    });
  }
  const options = { again: true, timedMinutes: timed, allLevels: format === "coding" };
  const { backup } = await startAttempt(ctx, kata, options);
  if (backup !== undefined) ctx.stderr.write(`${backupLine(backup, ctx)}\n`);
}
