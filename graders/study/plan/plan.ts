import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import type { StudyPlan, PlanDay } from "./plan-schema.ts";
import type { SavedPlan } from "./saved-plan.ts";

export const WEEK_DAYS = 7;
export const FULL_DAYS = 35;

/** The plan that was chosen, or by default the present one. A plan that is under way keeps its days. */
export function loadPlan({ edition }: Pick<SavedPlan, "edition"> = { edition: 2 }): StudyPlan {
  // A test validates these files, because zod would slow down `kata list`.
  const read = (name: string): StudyPlan =>
    JSON.parse(readFileSync(join(PACKAGE_ROOT, "templates/plan", name), "utf8")) as StudyPlan;
  const plan = read("plan.json");
  return edition === undefined ? { ...plan, ...read("first-edition.json") } : plan;
}

/** The days of a track, of a short plan, or of the whole plan. */
export function daysOf(
  plan: StudyPlan,
  { track, days }: Pick<SavedPlan, "track" | "days">,
): readonly PlanDay[] {
  if (track !== undefined) return plan.tracks.find(({ name }) => name === track)?.days ?? [];
  return days === undefined ? plan.days : plan.shortPlans[days];
}

/** Day `2.3` is day 10, and step `b.2` of a track is day 2. */
export function dayNumber(id: string): number {
  const [week, day = 1] = id.split(".").map(Number);
  return ((week || 1) - 1) * WEEK_DAYS + day;
}
