import { lessonNames } from "./lesson.ts";
import { loadPlan } from "./plan.ts";

/** What the plans give to read: a lesson such as `caching`, or a section such as `caching/stale`. */
export function plannedReadings(): string[] {
  const { days, shortPlans, tracks } = loadPlan();
  return [days, ...Object.values(shortPlans), ...tracks.map((track) => track.days)]
    .flat()
    .flatMap(({ lessons = [] }) => lessons);
}

/** Lessons that the plan leaves out come last. */
export function lessonsInPlanOrder(root: string): string[] {
  const names = lessonNames(root);
  const planned = plannedReadings().map((reading) => reading.replace(/\/.*/, ""));
  return [...new Set([...planned.filter((name) => names.includes(name)), ...names])];
}
