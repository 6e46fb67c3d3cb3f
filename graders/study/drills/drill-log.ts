import { join } from "node:path";
import { appendLine } from "../../files/append-line.ts";
import { cannotWrite } from "../../files/describe-file-error.ts";
import { readLog } from "../../files/read-log.ts";
import type { Context } from "../../model/context.ts";
import { instantOf } from "../../model/instant.ts";
import type { Level } from "../../rounds/design/session-event.ts";
import { STATE } from "../../records/workspace.ts";
import { type Rating, RATINGS } from "../cards/rate-attempt.ts";
import { isSkill } from "../../designs/problem/skills.ts";
import { DRILL_KINDS, type DrillItem } from "./drill-item.ts";

const VERSION = 1;

/** One answer to one drill. */
export interface DrillAnswer extends DrillItem {
  readonly at: Date;
  /** Names the drill in a list of the user's work. */
  readonly title: string;
  /** How much of the answer was correct, from 0 to 1. */
  readonly score: number;
  /** The rating passed to the scheduler. */
  readonly rating: Rating;
  readonly seconds: number;
  /** The name of the drill session, such as `today`. Used to resume an interrupted session. */
  readonly session?: string | undefined;
  /** The question itself, if Defend asked it about the user's own design, so that it can be asked again. */
  readonly card?: StoredCard | undefined;
}

/** A follow-up that no problem's definition holds. */
export interface StoredCard {
  readonly systemTitle: string;
  readonly level: Level;
  readonly question: string;
  readonly answer?: string | undefined;
  readonly points: readonly string[];
}

/**
 * The answers, oldest first. A corrupt line is skipped with a warning, and stays in the file.
 * @param ctx receives the warning
 */
export function readDrillAnswers(
  ctx: Pick<Context, "stderr">,
  workspace: string,
): readonly DrillAnswer[] {
  return readLog(ctx, drillLogFile(workspace), parseAnswer);
}

/**
 * Appends an answer. The log is append-only, so two tabs cannot overwrite each other.
 * @throws KataError `cannot-write`
 */
export function logDrillAnswer(workspace: string, answer: DrillAnswer): void {
  const file = drillLogFile(workspace);
  try {
    appendLine(file, JSON.stringify({ version: VERSION, ...answer }));
  } catch (error) {
    throw cannotWrite(file, error);
  }
}

export function drillLogFile(workspace: string): string {
  return join(workspace, STATE, "drills.ndjson");
}

/** Validates by hand, because commands that only read a workspace do not load zod. */
function parseAnswer(line: string): DrillAnswer | undefined {
  try {
    const { version, ...answer } = JSON.parse(line) as DrillAnswer & { version: unknown };
    const { kind, id, system = "", skill, title, score, rating, seconds } = answer;
    const at = instantOf(answer.at);
    const isValid =
      version === VERSION &&
      DRILL_KINDS.includes(kind) &&
      [id, system, title].every((it) => typeof it === "string") &&
      (skill === undefined || isSkill(skill)) &&
      [score, seconds].every(Number.isFinite) &&
      score >= 0 &&
      score <= 1 &&
      RATINGS.includes(rating) &&
      (answer.card === undefined || isCard(answer.card));
    return isValid && at !== undefined ? { ...answer, at } : undefined;
  } catch {
    return undefined;
  }
}

function isCard({ systemTitle, level, question, answer = "", points }: StoredCard): boolean {
  const texts = [systemTitle, level, question, answer, ...points];
  return Array.isArray(points) && points.length > 0 && texts.every((it) => typeof it === "string");
}
