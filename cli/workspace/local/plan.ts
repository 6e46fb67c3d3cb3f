import type { PlanApi } from "../api/plan.ts";
import type { LocalContext } from "./local-context.ts";

export function localPlan(_ctx: LocalContext): PlanApi {
  return {};
}
