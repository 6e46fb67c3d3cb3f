import type { DesignTask } from "../task/design-parts.ts";
import type { TaskIncident } from "../task/incident.ts";
import type { TaskFigures } from "./task-figures.ts";

/** Each of a task's incidents with its limits, as an item for the sheet. */
export function incidentRows({ incidents = {} }: DesignTask, figures: TaskFigures): string[] {
  return Object.values(incidents).map(
    (incident) =>
      `**Incident${incident.isVital ? "" : " (optional)"}.** ${incident.story} ${limitsOf(incident, figures)}`,
  );
}

function limitsOf(incident: TaskIncident, figures: TaskFigures): string {
  const { protects, recoversWithin, mayLose, maxDelay } = incident;
  const names = new Intl.ListFormat("en").format((protects ?? []).map((id) => `\`${id}\``));
  const requests = protects === undefined ? "requests" : `${names} requests`;
  const share = figures.value(mayLose);
  const sentences = [
    `Recover within ${figures.say(recoversWithin, "duration")}, losing ${share === 0 ? "none" : `at most ${Number((100 * share).toPrecision(3))}%`} of the ${requests}.`,
    maxDelay && `None may queue for over ${figures.say(maxDelay, "duration")}.`,
  ];
  return sentences.filter(Boolean).join(" ");
}
