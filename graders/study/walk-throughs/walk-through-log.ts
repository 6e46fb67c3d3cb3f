import { join } from "node:path";
import { type FixOutcome, OUTCOMES } from "../../designs/walk-through/walk-through.ts";
import { appendLine } from "../../files/append-line.ts";
import { cannotWrite } from "../../files/describe-file-error.ts";
import { readLog } from "../../files/read-log.ts";
import type { Context } from "../../model/context.ts";
import { instantOf } from "../../model/instant.ts";
import { STATE } from "../../records/workspace.ts";

const VERSION = 1;
const PREDICTIONS = ["right", "wrong", "shown"] as const;

/** `shown` means that the learner asked for the answer. */
export type Prediction = (typeof PREDICTIONS)[number];

/** Something that a learner does in a walk-through. Stages and fixes are given by their IDs. */
export type WalkThroughAction =
  | { readonly kind: "predicted"; readonly stage: string; readonly prediction: Prediction }
  | {
      readonly kind: "tried";
      readonly stage: string;
      readonly fix: string;
      readonly outcome: FixOutcome;
    }
  | {
      readonly kind: "opened";
      /** Null for the ending. */
      readonly stage: string | null;
      /** Whether all of the stage's answers were visible, in which case a later prediction shows no skill. */
      readonly isRevealed: boolean;
      /** The number of stages in the walk-through, stored so that a list can show progress without computing it. */
      readonly stageCount: number;
    }
  /** The learner has asked for a level's hint, or has seen our fix. */
  | { readonly kind: "helped"; readonly stage: string }
  /** The learner's own design has met a level's goals. */
  | { readonly kind: "solved"; readonly stage: string; readonly wasHelped: boolean }
  | { readonly kind: "restarted" };

export type WalkThroughEvent = WalkThroughAction & {
  readonly system: string;
  /** In ISO 8601. */
  readonly at: string;
};

/**
 * The events, oldest first. A corrupt line is skipped with a warning, and stays in the file.
 * @param ctx receives the warning
 */
export function readWalkThroughLog(
  ctx: Pick<Context, "stderr">,
  workspace: string,
): readonly WalkThroughEvent[] {
  return readLog(ctx, logFile(workspace), parseEvent);
}

/**
 * Appends an action. The log is append-only, so two tabs cannot overwrite each other.
 * @throws KataError `cannot-write`
 */
export function logWalkThroughAction(
  ctx: Pick<Context, "now">,
  workspace: string,
  system: string,
  action: WalkThroughAction,
): void {
  const file = logFile(workspace);
  try {
    appendLine(file, JSON.stringify({ version: VERSION, at: ctx.now(), system, ...action }));
  } catch (error) {
    throw cannotWrite(file, error);
  }
}

/** Validates by hand, because commands that only read a workspace do not load zod. */
export function isWalkThroughAction(value: unknown): value is WalkThroughAction {
  const fields = (value ?? {}) as Record<string, unknown>;
  const { kind, stage, prediction, fix, outcome, isRevealed, stageCount, wasHelped } = fields;
  switch (kind) {
    case "predicted":
      return isId(stage) && PREDICTIONS.some((it) => it === prediction);
    case "tried":
      return isId(stage) && isId(fix) && OUTCOMES.some((it) => it === outcome);
    case "helped":
      return isId(stage);
    case "solved":
      return isId(stage) && typeof wasHelped === "boolean";
    case "opened":
      return (
        (stage === null || isId(stage)) &&
        typeof isRevealed === "boolean" &&
        Number.isSafeInteger(stageCount)
      );
    default:
      return kind === "restarted";
  }
}

function logFile(workspace: string): string {
  return join(workspace, STATE, "walk-throughs.ndjson");
}

function parseEvent(line: string): WalkThroughEvent | undefined {
  try {
    const { version, ...event } = JSON.parse(line) as WalkThroughEvent & { version: unknown };
    const isValid =
      version === VERSION &&
      isId(event.system) &&
      instantOf(event.at) !== undefined &&
      isWalkThroughAction(event);
    return isValid ? event : undefined;
  } catch {
    return undefined;
  }
}

function isId(value: unknown): boolean {
  return typeof value === "string";
}
