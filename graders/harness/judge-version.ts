import type { SpecPlan } from "../model/outcome.ts";
import { openedPlan } from "./sink.ts";

/**
 * The `judgeVersion` of the kata whose spec is running. Generators ask for it here, because a spec
 * builds them when it is imported, before `defineSpec` has read the plan.
 */
export function judgeVersion(): number {
  return openedPlan<SpecPlan>()?.judgeVersion ?? 1;
}
