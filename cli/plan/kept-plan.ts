import { join } from "node:path";
import { z } from "zod";
import { KataError, LEVEL_ORDER } from "../../graders/index.ts";
import { readState, writeState } from "../workspace/state-file.ts";
import { STATE } from "../workspace/workspace.ts";
import { isCalendarDate } from "./calendar-date.ts";

/** What the user chose: kept in the workspace. */
const KeptPlan = z.strictObject({
  start: z.string().refine(isCalendarDate),
  minutes: z.int().min(1).optional(),
  track: z.enum(LEVEL_ORDER).optional(),
});
export type KeptPlan = z.infer<typeof KeptPlan>;

function planFile(workspace: string): string {
  return join(workspace, STATE, "plan.json");
}

/** The plan that was begun in this workspace, if any. @throws KataError `plan-damaged`. */
export function readKeptPlan(workspace: string): KeptPlan | undefined {
  const file = planFile(workspace);
  return readState(file, KeptPlan, () => new KataError("plan-damaged", { file }));
}

/** @throws KataError `cannot-write`. */
export function keepPlan(workspace: string, plan: KeptPlan): void {
  writeState(planFile(workspace), plan);
}
