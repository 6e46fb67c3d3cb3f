import { join } from "node:path";
import { LESSONS } from "../../../designs/text/lessons.ts";
import { appendLine } from "../../../files/append-line.ts";
import { readLog } from "../../../files/read-log.ts";
import type { Context } from "../../../model/context.ts";
import { instantOf } from "../../../model/instant.ts";
import { STATE } from "../../../records/workspace.ts";
import { isSkill } from "../../../designs/problem/skills.ts";
import type { Trial } from "../evidence.ts";
import { warnUnsaved } from "../../../files/warn-unsaved.ts";

const VERSION = 1;

interface Dated {
  readonly at: Date;
  readonly system: string;
}

/** A log entry with the trial results that are new in a version of a design. */
export interface Judged extends Dated {
  readonly kind: "judged";
  readonly title: string;
  /** The interview's folder, relative to the workspace. Undefined for the user's worksheet. */
  readonly folder?: string | undefined;
  readonly trials: readonly Trial[];
  /** The IDs of all earlier trials that passed, but no longer do. */
  readonly withdrawn?: readonly string[] | undefined;
  /** The earlier mistakes that have been fixed, as the trials that now pass. */
  readonly fixed?: readonly Trial[] | undefined;
  /** The share of the task's requests that are complete, from 0 to 1. */
  readonly drawnShare?: number | undefined;
  /** Whether kata had given a hint or shown a repair. */
  readonly hasHints?: boolean | undefined;
  /** Whether most of its requests are copied from our answer. */
  readonly isCopy?: boolean | undefined;
  /** Whether it was drawn with the board's guide. Nothing in a guided attempt counts. */
  readonly isGuided?: boolean | undefined;
  /** Whether it is an interview's final worksheet, because none was kept from before the first criticism. */
  readonly isFinal?: boolean | undefined;
}

export type DesignEvent =
  | Judged
  | (Dated & { readonly kind: "begun" })
  | (Dated & {
      readonly kind: "answer-seen";
      /** Whether the user saw our finished design, which has the fixes of all levels. */
      readonly isWhole?: boolean;
    });

/**
 * The events in the order written. A corrupt line is skipped with a warning, and stays in the file.
 * @param ctx receives the warning
 */
export function readDesignLog(
  ctx: Pick<Context, "stderr">,
  workspace: string,
): readonly DesignEvent[] {
  return readLog(ctx, logFile(workspace), parseEvent);
}

/** Appends an event. The log is append-only, so two tabs cannot overwrite each other. */
export function logDesignEvent(
  ctx: Pick<Context, "stderr">,
  workspace: string,
  event: DesignEvent,
): void {
  try {
    appendLine(logFile(workspace), JSON.stringify({ version: VERSION, ...event }));
  } catch (error) {
    warnUnsaved(ctx, logFile(workspace), error, "Your progress on this design was not recorded.");
  }
}

function logFile(workspace: string): string {
  return join(workspace, STATE, "first-designs.ndjson");
}

/** Validates by hand, because commands that only read a workspace do not load zod. */
function parseEvent(line: string): DesignEvent | undefined {
  try {
    const { version, ...fields } = JSON.parse(line) as DesignEvent & { version: unknown };
    const at = instantOf(fields.at);
    if (version !== VERSION || at === undefined || !areTexts(fields.system)) return undefined;
    const event: DesignEvent = { ...fields, at };
    if (event.kind !== "judged")
      return ["begun", "answer-seen"].includes(event.kind) ? event : undefined;
    const { title, folder = "", trials, withdrawn = [], fixed = [] } = event;
    return Array.isArray(withdrawn) &&
      areTexts(title, folder) &&
      [...trials, ...fixed].every(isTrial)
      ? { ...event, trials: trials.map(withKnownLesson) }
      : undefined;
  } catch {
    return undefined;
  }
}

function isTrial({ id, skill, label, request = "", score, finding = "" }: Trial): boolean {
  return (
    areTexts(id, label, request, finding) &&
    isSkill(skill) &&
    typeof score === "number" &&
    score >= 0 &&
    score <= 1
  );
}

/** Drops a trial's `lesson` if that no longer exists, so that the trial still counts. */
function withKnownLesson(trial: Trial): Trial {
  const { lesson, ...rest } = trial;
  return lesson === undefined || Object.hasOwn(LESSONS, lesson) ? trial : rest;
}

function areTexts(...values: readonly unknown[]): boolean {
  return values.every((it) => typeof it === "string");
}
