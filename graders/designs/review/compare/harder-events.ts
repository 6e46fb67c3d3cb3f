import type { Calculation } from "../../calculate/calculation.ts";
import type { Scenario } from "../../calculate/scenario.ts";
import type { DesignTask } from "../../task/design-parts.ts";
import { whatIf } from "../verdict/what-if.ts";

/** Two failure scenarios combined. Not graded, but used to rank designs that pass everything. */
export interface HarderEvent {
  readonly label: string;
  /** Names no box, so that it means the same in every design. */
  readonly scenario: Pick<Scenario, "hotRequest" | "trafficTimes" | "isZoneLost">;
}

/** Each of a task's hot keys while a zone is lost. A task without any gets twice its peak instead. */
export function harderEvents({ hotKeys }: DesignTask): HarderEvent[] {
  const requests = [...new Set(hotKeys.map(({ request }) => request))];
  if (requests.length === 0)
    return [
      { label: "Twice the peak, a zone lost", scenario: { trafficTimes: 2, isZoneLost: true } },
    ];
  return requests.map((hotRequest) => ({
    label:
      requests.length === 1 ? "A hot key, a zone lost" : `A hot key in ${hotRequest}, a zone lost`,
    scenario: { hotRequest, isZoneLost: true },
  }));
}

/** Whether every request is still answered in time. Work that nobody waits for may pile up. */
export function survives(calculation: Calculation, scenario: Scenario): boolean {
  const { boxes, paths } = whatIf(calculation, scenario);
  if (boxes.some(({ keyOverload }) => keyOverload !== undefined)) return false;
  return paths.every(
    ({ request, stoppedBy, overloadedBy, latency }) =>
      request === null ||
      ((stoppedBy ?? overloadedBy) === undefined &&
        (latency === undefined || latency.ms <= latency.limitMs)),
  );
}
