import type { CalendarDate } from "../calendar-date.ts";
import { openScheduler } from "../cards/scheduler.ts";
import { drillKey, type DrillTurn, type ListedDrill } from "./drill-item.ts";
import type { DrillAnswer } from "./drill-log.ts";

export interface ScheduledDrill extends ListedDrill, DrillTurn {
  /** Undefined for a drill that was never answered. */
  readonly due: CalendarDate | undefined;
  readonly lastScore: number | undefined;
}

/** Gives each drill the date on which the cards' scheduler would ask it again. */
export async function scheduleDrills(
  drills: readonly ListedDrill[],
  answers: readonly DrillAnswer[],
): Promise<ScheduledDrill[]> {
  const dueAfter = await openScheduler();
  const byDrill = new Map<string, DrillAnswer[]>();
  for (const answer of answers) {
    const own = byDrill.get(drillKey(answer));
    if (own === undefined) byDrill.set(drillKey(answer), [answer]);
    else own.push(answer);
  }
  return drills.map((drill) => {
    const own = byDrill.get(drillKey(drill));
    return {
      ...drill,
      turn: own?.length ?? 0,
      due: own && dueAfter(own),
      lastScore: own?.at(-1)?.score,
    };
  });
}
