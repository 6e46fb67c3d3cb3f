import type { Blueprint } from "../../calculate/blueprint.ts";
import { afterSecondsOf } from "../../model/delays.ts";
import { chainOf, type Step, timersOf } from "../../model/design.ts";
import { type Arrow, flattened, type Listing, type ListingNode } from "../../model/listing.ts";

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
  /** The step that starts the delay. */
  readonly sentBy?: Arrow;
}

/** The programs of these requests, each followed by its delayed parts, and then the design's jobs. */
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
    return splitAtDelays({ kind: "request", request, nodes, steps });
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

/** A request, and then one source for the steps behind each of its delays. */
function splitAtDelays(source: Source): Source[] {
  const { nodes, steps } = source;
  const delaysOf = (step: Step): Step[] =>
    chainOf(step).filter((it) => afterSecondsOf(it) > 0 && (it !== step || step.verb !== "send"));
  const delaysAt = (at: number): Step[] => {
    const lines = flattened(nodes.slice(at, at + 1)).map(({ line }) => line);
    const own = steps.filter(({ line }) => lines.includes(line));
    return own.map(delaysOf).find((it) => it.length > 0) ?? [];
  };
  // A `BEGIN` belongs to the step below it, and a check or a `COMMIT` to the one above.
  const delays: Step[][] = [];
  for (const [at, node] of nodes.entries()) {
    const isBegin = node.kind === "control" && node.control.action === "begin";
    const follows = node.kind === "check" || (node.kind === "control" && !isBegin);
    delays.push(follows ? (delays.at(-1) ?? []) : delaysAt(at + Number(isBegin)));
  }
  const groups = Map.groupBy(nodes, (_, at) => delays[at]?.[0]);
  const delayed = [...groups].flatMap(([last, own]): Source[] => {
    const all = delays.find(([it]) => it === last) ?? [];
    const first = all.at(-1);
    if (first === undefined) return [];
    const sentBy = { line: first.line, from: first.from.name, to: first.to.name };
    return [
      {
        ...source,
        kind: "delayed",
        nodes: own,
        seconds: all.reduce((total, it) => total + afterSecondsOf(it), 0),
        sentBy,
      },
    ];
  });
  return [{ ...source, nodes: groups.get(undefined) ?? [] }, ...delayed];
}

export function stepAt({ steps }: Source, node: { line: number; part?: number }): Step | undefined {
  const inLine = steps.filter(({ line, verb }) => line === node.line && verb !== "pass");
  return inLine.find(({ part }) => part === node.part) ?? inLine[0];
}
