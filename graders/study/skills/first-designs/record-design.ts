import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Context } from "../../../model/context.ts";
import { SILENT } from "../../../model/silent.ts";
import { STATE } from "../../../records/workspace.ts";
import { attemptsOf, fixedBy, isDrawnIn, untried, withdrawnBy } from "./design-attempts.ts";
import { logDesignEvent, readDesignLog } from "./design-log.ts";

type Caller = Pick<Context, "now" | "stderr">;

/** The user's worksheet of a system is blank, so whatever they write next is a first design. */
export function recordBlankSheet(ctx: Caller, workspace: string, system: string): void {
  const last = readDesignLog(SILENT, workspace).findLast((it) => it.system === system);
  if (last?.kind !== "begun")
    logDesignEvent(ctx, workspace, { kind: "begun", at: ctx.now(), system });
}

/** The user's own worksheet, as they have it reviewed. */
interface Submission {
  readonly system: string;
  /** The board sends its text. Without one, the sheet is read from `worksheets/`. */
  readonly text?: string;
  /** Whether the board's guide was still on. */
  readonly isGuided?: boolean;
}

/**
 * Logs what a submitted worksheet puts to the test for the first time, and which passes it no longer
 * bears out. A later fix does not undo a mistake. The guided design counts for nothing, until the
 * user starts over.
 */
export async function recordSheet(
  ctx: Caller,
  workspace: string,
  sheet: Submission,
): Promise<void> {
  const at = ctx.now();
  const { judgeWorksheet } = await import("./judge-stored.ts");
  const judged = await judgeWorksheet(workspace, { ...sheet, isHandedIn: true });
  if (judged === undefined) return;
  const attempts = attemptsOf(readDesignLog(SILENT, workspace));
  const attempt = attempts.findLast(({ key }) => key === sheet.system);
  if (attempt?.entries.some(({ isGuided }) => isGuided) === true) return;
  // The guide shows again in each new browser, but only the user's first design is the guided one.
  if (sheet.isGuided === true && !attempts.some(({ entries }) => entries.some(isDrawnIn))) {
    logDesignEvent(ctx, workspace, { ...judged, at, trials: [], isGuided: true });
    return;
  }
  const last = attempt?.entries.at(-1);
  const trials = untried(attempt, judged.trials);
  // A sheet that was emptied, or replaced with ours, says nothing about the design that it held.
  const isGone = judged.isCopy === true || (judged.trials.length === 0 && judged.drawnShare === 0);
  const {
    withdrawn = [],
    fixed = [],
    drawnShare,
  } = isGone
    ? { ...last }
    : {
        ...judged,
        withdrawn: withdrawnBy(attempt, judged.trials),
        fixed: fixedBy(attempt, judged.trials),
      };
  const hasChanged =
    last !== undefined &&
    JSON.stringify([drawnShare, withdrawn, fixed]) !==
      JSON.stringify([last.drawnShare, last.withdrawn ?? [], last.fixed ?? []]);
  if (trials.length > 0 || hasChanged)
    logDesignEvent(ctx, workspace, { ...judged, at, trials, withdrawn, fixed, drawnShare });
}

/** The user looks at our answer, so what they submit later counts for less. */
export function recordAnswerSeen(ctx: Caller, workspace: string, system: string): void {
  // Reading an answer somewhere does not make that folder a workspace.
  if (!existsSync(join(workspace, STATE))) return;
  const log = readDesignLog(SILENT, workspace);
  if (!log.some((it) => it.kind === "answer-seen" && it.system === system))
    logDesignEvent(ctx, workspace, { kind: "answer-seen", at: ctx.now(), system });
}
