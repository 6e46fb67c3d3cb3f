import { spokenCount } from "../quantity/spoken-figures.ts";
import type { Instructions } from "../sheet/document/instructions.ts";
import type { DesignTask } from "../task/design-parts.ts";
import type { TaskFigures } from "./task-figures.ts";

/** What a request must withstand, beyond its own text: one item for its load, one for its time limit, and so on. */
export function requestBrief(
  task: DesignTask,
  id: string,
  figures: TaskFigures,
  instructions: Instructions,
): string[] {
  const request = task.requests[id];
  if (request === undefined) return [];
  const { contested, mustFollow, isInternal } = request;
  return [
    ...requestFigures(task, id, figures),
    contested.length > 0 && instructions.onContested(contested),
    ...(request.together ?? []).map(
      ({ data, other }) => `No crash may leave \`${data}\` written without \`${other}\`.`,
    ),
    request.private && "No other user may get this answer.",
    mustFollow.length > 0 && instructions.onMustFollow,
    isInternal && "A worker or a queue starts it, not a user.",
  ].filter((it): it is string => Boolean(it));
}

/** The items of a brief that state numbers. In a mock interview, the candidate has to ask for them. */
export function requestFigures(task: DesignTask, id: string, figures: TaskFigures): string[] {
  const request = task.requests[id];
  if (request === undefined) return [];
  const { say } = figures;
  const { rate, peak = task.peak, devices, maxLatency, percentile } = request;
  const hotKeys = task.hotKeys.filter((it) => it.request === id);
  return [
    rate && loadOf(rate, peak, figures),
    ...hotKeys.map(
      ({ story, step, rate: hotRate }) =>
        `${story} ${step.startsWith("read") ? "Reads" : "Writes"} of one key: ${say(hotRate, "rate")}.`,
    ),
    devices &&
      `Waiting devices: ${say(devices.count, "count")}. Updates from \`${devices.wokenBy}\` arrive within ${say(devices.maxDelay, "duration")}.`,
    maxLatency &&
      `Reply${percentile === undefined ? "" : ` to ${percentile}% of callers`} within ${say(maxLatency, "duration")}.`,
  ].filter((it): it is string => Boolean(it));
}

function loadOf(rate: string, peak: string, { value, say, asEstimate }: TaskFigures): string {
  if (value(peak) === 1) return `Peak load: ${say(rate, "rate")}.`;
  const factor = spokenCount(value(peak));
  // If the peak is an estimate to work out, hide the average, which would give it away.
  const atPeak = asEstimate(`(${rate}) * (${peak})`, "rate");
  return atPeak !== undefined && asEstimate(rate, "rate") === undefined
    ? `Peak load: ${atPeak}, ${factor}× the average.`
    : `Load: ${say(rate, "rate")}, ${factor}× at peak.`;
}
