import type { Blueprint } from "../../calculate/blueprint.ts";
import { afterSecondsOf } from "../../model/delays.ts";
import { chainOf, type Step, timersOf } from "../../model/design.ts";
import { flattened, type Listing, type ListingNode } from "../../model/listing.ts";

/** The part of a design that runs as one program. */
export interface Source {
  /**
   * `delayed` is the part of a request that runs after a delay, such as a queue's message that ends a hold. `unrun` is
   * a job without a timer, or one that depends on what a provider says.
   */
  readonly kind: "request" | "delayed" | "job" | "unrun";
  /** The request whose inputs it has. */
  readonly request: string | undefined;
  readonly nodes: readonly ListingNode[];
  readonly steps: readonly Step[];
  /** A job's period, or the delay. */
  readonly seconds?: number;
  /** The line that starts a delay. */
  readonly delayLine?: number;
}

/** The programs of these requests, each followed by its delayed part, and then the design's jobs. */
export function sourcesOf(blueprint: Blueprint, requests: readonly string[]): Source[] {
  const listings = blueprint.design.program?.listings ?? [];
  const jobs = listings.filter(({ request }) => request === undefined);
  const stepsOf = ({ request, line }: Listing): readonly Step[] =>
    blueprint.routes.find((it) => it.request === request && it.line === line)?.steps ?? [];
  // A queue's consumer or a webhook continues the request that triggers it.
  const continues = (job: Listing, steps: readonly Step[]): boolean =>
    stepsOf(job)[0]?.everySeconds === undefined &&
    flattened(job.nodes).some((node) => steps.some(({ line }) => line === node.line));
  const ofRequests = requests.flatMap((request) => {
    const { steps = [] } = blueprint.route(request) ?? {};
    const own = listings.filter((it) => it.request === request);
    const nodes = [...own, ...jobs.filter((it) => continues(it, steps))].flatMap((it) => it.nodes);
    return splitAtDelay({ kind: "request", request, nodes, steps });
  });
  const requestSteps = blueprint.routes.flatMap((it) => (it.request === undefined ? [] : it.steps));
  // A request that only a timer starts, such as letting the next fans in, is a job too.
  const timed = listings.filter(
    ({ request }) => blueprint.task.requests[request ?? ""]?.isInternal === true,
  );
  const ofJobs = [...jobs.filter((job) => !continues(job, requestSteps)), ...timed].flatMap((it) =>
    jobsIn(it, stepsOf(it)),
  );
  return [...ofRequests, ...ofJobs];
}

/** A diagram has one job for each of its outermost `loop every …` blocks. */
function jobsIn(listing: Listing, all: readonly Step[]): Source[] {
  const isLoop = (node: ListingNode): boolean => node.kind === "block" && node.keyword === "loop";
  const parts = listing.nodes.every(isLoop) ? listing.nodes.map((it) => [it]) : [listing.nodes];
  return parts.map((nodes) => {
    const lines = flattened(nodes).map(({ line }) => line);
    const steps = all.filter(({ line }) => lines.includes(line));
    const seconds = steps[0] && timersOf(steps[0])[0]?.everySeconds;
    const source = { request: undefined, nodes, steps };
    return seconds === undefined || steps.some(({ verb }) => verb === "call")
      ? { ...source, kind: "unrun" }
      : { ...source, kind: "job", seconds };
  });
}

function splitAtDelay(source: Source): Source[] {
  const { nodes, steps } = source;
  const delayOf = (step: Step): Step | undefined =>
    step.verb === "send" ? undefined : chainOf(step).find((it) => afterSecondsOf(it) > 0);
  const delayIn = (node: ListingNode): Step | undefined => {
    const lines = flattened([node]).map(({ line }) => line);
    return steps.filter(({ line }) => lines.includes(line)).flatMap((it) => delayOf(it) ?? [])[0];
  };
  const at = nodes.findIndex((node) => delayIn(node) !== undefined);
  const [first] = nodes.slice(at);
  const delay = at === -1 || first === undefined ? undefined : delayIn(first);
  if (delay === undefined) return [source];
  // A transaction of the delayed part begins above its first statement.
  const before = nodes[at - 1];
  const start = before?.kind === "control" && before.control.action === "begin" ? at - 1 : at;
  return [
    { ...source, nodes: nodes.slice(0, start), delayLine: delay.line },
    { ...source, kind: "delayed", nodes: nodes.slice(start), seconds: afterSecondsOf(delay) },
  ];
}

export function stepAt({ steps }: Source, node: { line: number; part?: number }): Step | undefined {
  const inLine = steps.filter(({ line, verb }) => line === node.line && verb !== "pass");
  return inLine.find(({ part }) => part === node.part) ?? inLine[0];
}
