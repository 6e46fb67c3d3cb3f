import type { Calculation } from "../../calculate/calculation.ts";
import { taskIncident } from "../../incidents/incident.ts";
import type { IncidentResult } from "../../incidents/incident-result.ts";
import { judgeIncident } from "../../incidents/judge-incident.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";

/** The simulation result of each incident that a design has failed, by the ID of its check. */
export function failedIncidents(
  calculation: Calculation,
  { checks }: DesignVerdict,
): ReadonlyMap<string, IncidentResult> {
  const { blueprint } = calculation;
  const failed = new Map<string, IncidentResult>();
  for (const [id, definition] of Object.entries(blueprint.task.incidents ?? {})) {
    const check = checks.find((it) => it.id === `incident.${id}`);
    if (check?.faults.some(({ isQuestion }) => isQuestion !== true) !== true) continue;
    const verdict = judgeIncident(calculation, taskIncident(blueprint, definition));
    if (verdict.kind === "missed") failed.set(check.id, verdict.result);
  }
  return failed;
}
