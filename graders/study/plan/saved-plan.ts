import { join } from "node:path";
import { LEVEL_ORDER } from "../../katas/catalog/read-index.ts";
import { readState, writeState } from "../../files/state-file.ts";
import { KataError } from "../../model/kata-error.ts";
import { type CalendarDate, isCalendarDate } from "../calendar-date.ts";
import { STATE } from "../../records/workspace.ts";

/** The user's choices, saved in the workspace. */
export interface SavedPlan {
  readonly start: CalendarDate;
  readonly minutes?: number | undefined;
  readonly track?: (typeof LEVEL_ORDER)[number] | undefined;
  readonly days?: 7 | 14 | undefined;
  /** Absent in a plan that was started before it had lessons. */
  readonly edition?: 2 | undefined;
  readonly interview?: CalendarDate | undefined;
}

/** Checked by hand, because loading zod takes longer than all of `kata list`. */
const FIELDS = new Map<string, (value: unknown) => boolean>([
  ["start", isDate],
  ["minutes", (value) => Number.isSafeInteger(value) && Number(value) > 0],
  ["track", (value) => LEVEL_ORDER.some((level) => level === value)],
  ["days", (value) => value === 7 || value === 14],
  ["edition", (value) => value === 2],
  ["interview", isDate],
]);

/** The plan that was started in this workspace, if any. @throws KataError `plan-damaged`. */
export function readSavedPlan(workspace: string): SavedPlan | undefined {
  const file = planFile(workspace);
  return readState(file, { parse }, () => new KataError("plan-damaged", { file }));
}

/** @throws KataError `cannot-write`. */
export function savePlan(workspace: string, plan: SavedPlan): void {
  writeState(planFile(workspace), plan);
}

function planFile(workspace: string): string {
  return join(workspace, STATE, "plan.json");
}

function parse(json: unknown): SavedPlan {
  const fields = Object.entries({ start: undefined, ...(json as object) });
  if (fields.every(([name, value]) => FIELDS.get(name)?.(value))) return json as SavedPlan;
  throw new Error("this is no plan");
}

function isDate(value: unknown): boolean {
  return typeof value === "string" && isCalendarDate(value);
}
