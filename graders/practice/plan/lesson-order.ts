import { lessonNames } from "./lesson.ts";
import { loadPlan } from "./plan.ts";

/** What the plan gives to read: a lesson such as `caching`, or a section such as `caching/stale`. */
export function plannedReadings(): string[] {
  return loadPlan().days.flatMap(({ lessons = [] }) => lessons);
}

/** Lessons that the plan leaves out come last. */
export function lessonsInPlanOrder(root: string): string[] {
  const names = lessonNames(root);
  const planned = plannedReadings().map((reading) => reading.replace(/\/.*/, ""));
  return [...new Set([...planned.filter((name) => names.includes(name)), ...names])];
}
