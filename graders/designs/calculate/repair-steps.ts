import type { Blueprint, Route } from "./blueprint.ts";
import {
  ancestorsOf,
  chainOf,
  type Step,
  isOneMessage,
  rootOf,
  stepNameOf,
} from "../model/design.ts";
import { weaklyMemoized } from "../text/memoized.ts";
import { stopsThatLose } from "./stopped-retries.ts";

/** The longest period of a job that still counts as crash recovery: one day, as for a nightly reconciliation. */
const MAX_RECOVERY_SECONDS = 86_400;

/** Whether a job's step runs too rarely to count as recovery from a crash. */
export function isTooSlowToRecover(step: Step): boolean {
  return chainOf(step).some(({ everySeconds = 0 }) => everySeconds > MAX_RECOVERY_SECONDS);
}

/**
 * Whether a job's step makes up for a step that a crash lost, by running the same step or by
 * resending the message that leads to it.
 */
export function repairs(blueprint: Blueprint, step: Step, lost: Step): boolean {
  const isSameStep =
    stepNameOf(step) === stepNameOf(lost) && (step.verb !== "write" || step.to === lost.to);
  const queues = ancestorsOf(lost).flatMap(({ from, to }) => [from, to]);
  const resends =
    step.verb === "send" && queues.includes(step.to) && !isSentElsewhere(blueprint, step, lost);
  return (isSameStep || resends) && !isStoppedAgain(blueprint, step, lost);
}

/** The reads that other jobs make on their own initiative, before they make up for a step that `route` has lost. */
export function readsBeforeRepair(blueprint: Blueprint, route: Route, lost: Step): readonly Step[] {
  return repairReadsIn(blueprint)(route)(lost);
}

const repairReadsIn = weaklyMemoized((blueprint: Blueprint) =>
  weaklyMemoized((route: Route) => {
    const jobs = blueprint.routes.filter((it) => it !== route && it.task?.isInternal !== false);
    return weaklyMemoized((lost: Step) =>
      jobs.flatMap((job) => {
        const { steps } = blueprint.withReruns(job, route.request);
        return steps
          .slice(0, steps.findLastIndex((step) => repairs(blueprint, step, lost)) + 1)
          .filter(
            (it) => it.verb === "read" && rootOf(it).verb !== "deliver" && job.steps.includes(it),
          );
      }),
    );
  }),
);

/**
 * Whether work that a job resubmits is rejected as a duplicate before it reaches the lost step, just as a retry
 * would be. That happens if the job does not reset the row that marks the work as seen.
 */
function isStoppedAgain(blueprint: Blueprint, step: Step, lost: Step): boolean {
  const rerun = blueprint.reruns.find(({ steps }) => steps.includes(step));
  const job = blueprint.routes.find(({ steps }) => steps.includes(rerun?.call ?? step));
  const route = blueprint.routes.find(({ steps }) => steps.includes(lost));
  if (route === undefined || job === undefined) return false;
  const isOnTheWay = (stop: Step): boolean =>
    rerun === undefined
      ? step.verb === "send" && ancestorsOf(stop).some(({ from }) => from === step.to)
      : rerun.steps.some(({ line }) => line === stop.line);
  return stopsThatLose(blueprint, route, lost).some(
    (stop) => isOnTheWay(stop) && !job.steps.some((it) => stepNameOf(it) === stepNameOf(stop)),
  );
}

/**
 * Whether the diagram delivers a step's message only to consumers that do not lead to the lost step.
 * Sending to the same broker is not enough, since one broker has many topics.
 */
export function isSentElsewhere({ steps }: Blueprint, step: Step, lost: Step): boolean {
  const deliveries = steps.filter(
    (it) => it.verb === "deliver" && ancestorsOf(it).some((cause) => isOneMessage(cause, step)),
  );
  const callers = chainOf(lost).map(({ from }) => from);
  return deliveries.length > 0 && !deliveries.some(({ to }) => callers.includes(to));
}
