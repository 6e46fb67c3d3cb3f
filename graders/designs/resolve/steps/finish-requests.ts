import { type Step, isDurableWrite, type Path, stepNameOf } from "../../model/design.ts";
import { contradicts, isSameTable, valuesSetBy, valuesTestedBy } from "../../model/own-values.ts";
import type { DesignTask } from "../../problem/design-parts.ts";
import { joinJobs } from "./join-jobs.ts";

/** The longest interval at which a job counts as polling for a request's rows. Slower jobs are batch rebuilds. */
const MAX_POLL_SECONDS = 600;

type Requests = DesignTask["requests"];

/**
 * Joins the jobs to their requests. A request that still lacks a step also gets the steps of a job that
 * finishes it: the provider's webhook, or a worker that polls for the request's row. Such a job
 * remains a job as well.
 */
export function finishRequests(drawn: readonly Path[], requests: Requests): Path[] {
  let paths = drawn;
  let joined = joinJobs(paths, requests);
  const jobs = joined.filter(({ request }) => request === undefined);
  for (const [at, { request }] of drawn.entries()) {
    if (request === undefined || requests[request]?.isInternal !== false) continue;
    const deadlines = requests[request].deadlines;
    for (const job of jobs) {
      const lacking = countLacking(joined, request, requests);
      const [path, whole] = [paths[at], joined.find((it) => it.request === request)];
      if (lacking === 0 || path === undefined || whole === undefined) break;
      if (neverFindsRow(job, path, jobs)) continue;
      const rest = continuation(path, job, Object.keys(deadlines));
      if (rest.length === 0 || (whole.openLine ?? job.openLine) !== undefined) continue;
      const longer = paths.with(at, { ...path, steps: [...path.steps, ...rest] });
      const trial = joinJobs(longer, requests);
      if (countLacking(trial, request, requests) < lacking) [paths, joined] = [longer, trial];
    }
  }
  return joined;
}

/**
 * Counts the required steps that a request lacks, using the alternative set of required steps
 * that it comes closest to. Ignores reads, which a job cannot supply.
 */
function countLacking(paths: readonly Path[], request: string, requests: Requests): number {
  const { steps = [] } = paths.find((it) => it.request === request) ?? {};
  const taken = new Set(steps.filter(({ branch }) => branch !== "rare").map(stepNameOf));
  const counts = (requests[request]?.ways ?? []).map(
    (way) =>
      Object.keys(way).filter((stepName) => !taken.has(stepName) && !stepName.startsWith("read "))
        .length,
  );
  return Math.min(...counts);
}

/** Whether a job polls for a value that neither the request nor another job gives to the request's row. */
function neverFindsRow(job: Path, request: Path, jobs: readonly Path[]): boolean {
  const [poll] = job.steps;
  if (poll?.verb !== "read") return false;
  const writes = [request, ...jobs.filter((it) => it !== job)]
    .flatMap(({ steps }) => steps)
    .filter((it) => it.verb === "write" && isSameTable(it, poll));
  return valuesTestedBy(poll).some((tested) =>
    writes.every((it) => contradicts(valuesSetBy(it), tested)),
  );
}

/** Copies a job's steps as a continuation of a request. Empty if the request does not trigger the job. */
function continuation({ steps }: Path, job: Path, stepsWithDeadline: readonly string[]): Step[] {
  const [first] = job.steps;
  if (first === undefined) return [];
  const isWebhook = steps.some(
    ({ verb, to }) => (verb === "call" || verb === "visit") && to === first.from,
  );
  const row = steps.findLast(
    (step) =>
      isDurableWrite(step) &&
      step.branch !== "rare" &&
      step.to === first.to &&
      step.name === first.name,
  );
  const isPassedOver = first.attributes.state !== "gaps" && row?.attributes.state === "done";
  // If a step has a deadline, accept any interval here, and leave it to the deadline check.
  const hasDeadline = job.steps.some((step) => stepsWithDeadline.includes(stepNameOf(step)));
  const isPrompt =
    hasDeadline ||
    first.attributes.state === "pending" ||
    (first.everySeconds ?? 0) <= MAX_POLL_SECONDS;
  const isPoll = first.verb === "read" && row !== undefined && isPrompt && !isPassedOver;
  if (!isWebhook && !isPoll) return [];
  const copies = new Map<Step | undefined, Step>();
  for (const step of job.steps) {
    const start = isPoll && step.parent === undefined && { parent: row, outboxOf: first.to };
    copies.set(step, { ...step, parent: copies.get(step.parent), isBeforeReply: false, ...start });
  }
  return [...copies.values()];
}
