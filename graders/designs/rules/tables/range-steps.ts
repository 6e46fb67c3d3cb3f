import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { chainOf, consumerOf, type Step, isOneMessage, rootOf } from "../../model/design.ts";
import { JOB } from "../../syntax/tables/answer-lines.ts";
import { plainWords } from "../../text/words.ts";
import { isDatabase } from "./keyed-reads.ts";

/** A step that looks for rows without knowing their IDs. */
export interface RangeStep {
  readonly step: Step;
  /** A request's ID, or `JOB`. */
  readonly request: string;
  /** What the step searches by. For "status", an index on a time works too. */
  readonly by: "time" | "place" | "status";
  readonly finds: string;
  /** The entities whose tables may hold the rows. */
  readonly entities: readonly string[];
}

/** Maximum scan rate that needs no index, as for a nightly job. */
const MAX_SCANNED_ROWS_PER_SECOND = 100_000;
const MAX_CLEANUP_PERIOD_SECONDS = 600;
const MIN_BATCH_PERIOD_SECONDS = 3600;

/** The steps of all requests and jobs that look for rows by due time, by place or by status. */
export function rangeSteps(blueprint: Blueprint): RangeStep[] {
  return blueprint.routes.flatMap((route) =>
    route.request === undefined ? cleanupReadsIn(blueprint, route) : readsIn(blueprint, route),
  );
}

export function rowsOf(blueprint: Blueprint, { name }: Step): number {
  const { totalBytes, bytes } = blueprint.data(name);
  return totalBytes / bytes;
}

/** Whether a step looks for due rows so seldom that it may scan for them, as a batch job does. */
export function isBatchRead({ step, by }: RangeStep): boolean {
  return by === "time" && (periodSecondsOf(step) ?? 0) >= MIN_BATCH_PERIOD_SECONDS;
}

function periodSecondsOf(step: Step): number | undefined {
  return chainOf(step).find((it) => it.everySeconds)?.everySeconds;
}

/**
 * Returns a request's range reads. Only the first read of the data counts as the search,
 * since later reads fetch its results.
 */
function readsIn(blueprint: Blueprint, { request = "", steps }: Route): RangeStep[] {
  const ranges: RangeStep[] = [];
  for (const range of blueprint.task.rangeReads ?? []) {
    const { in: requests, data, entities, by, finds, isOnlyIfPolled = false } = range;
    const searches = isOnlyIfPolled ? pollIn(steps) : steps.filter(({ verb }) => verb === "read");
    const step = searches.find(({ name }) => data.includes(name));
    if (!requests.includes(request) || step === undefined) continue;
    // A consumer gets due items from its delay queue, and does not search.
    if (by === "time" && consumerOf(step) !== undefined) continue;
    ranges.push({ step, request, by, finds, entities: entityIds(blueprint, step, entities) });
  }
  return ranges;
}

/** Returns the first read or write among these steps, if a timer triggers it. Acquiring a lock does not count. */
function pollIn(steps: readonly Step[]): Step[] {
  const first = steps.find(
    (step) =>
      step.verb === "read" ||
      (step.verb === "write" && (isDatabase(step) || step.attributes.guard !== "lock")),
  );
  return first !== undefined && periodSecondsOf(first) !== undefined ? [first] : [];
}

/** The range reads of a frequent job that polls a large table for pending, due or expired rows. */
function cleanupReadsIn(blueprint: Blueprint, { steps }: Route): RangeStep[] {
  const first = steps.find(({ verb }) => verb === "read" || verb === "write");
  if (first === undefined || !isDatabase(first) || consumerOf(first) !== undefined) return [];
  const periodSeconds = periodSecondsOf(first);
  if (periodSeconds === undefined || periodSeconds > MAX_CLEANUP_PERIOD_SECONDS) return [];
  const { rangeReads = [], requests } = blueprint.task;
  const ranges: RangeStep[] = [];
  for (const step of steps) {
    const isPending = step.verb === "read" && step.attributes.state === "pending";
    if (!isOneMessage(step, first) && !(isPending && consumerOf(step) === undefined)) continue;
    if (rowsOf(blueprint, step) / periodSeconds <= MAX_SCANNED_ROWS_PER_SECOND) continue;
    const due = rangeReads.find(({ by, data }) => by === "time" && data.includes(step.name));
    const isReleased =
      Object.values(requests).some(({ contested }) => contested.includes(step.name)) &&
      steps.some((it) => rewrites(it, step));
    const range = { step, request: JOB, entities: entityIds(blueprint, step, due?.entities) };
    if (isPending || isReleased)
      ranges.push({
        ...range,
        by: "status",
        finds: `the ${plainWords(step.name)} that a background job must take up`,
      });
    else if (due !== undefined && step.verb === "read")
      ranges.push({ ...range, by: "time", finds: due.finds });
  }
  return ranges;
}

/** Whether a step writes what another has found. A server's other timer does its own search. */
function rewrites(step: Step, search: Step): boolean {
  const { verb, name, to } = step;
  const isSameData = name === search.name && to === search.to;
  return verb === "write" && isSameData && rootOf(step).timerLine === rootOf(search).timerLine;
}

function entityIds(blueprint: Blueprint, { name }: Step, others: readonly string[] = []): string[] {
  const { entity } = blueprint.data(name);
  return entity === undefined ? [...others] : [entity, ...others];
}
