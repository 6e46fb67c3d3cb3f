import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Box, type Hop, isLocal } from "../../design/design.ts";
import type { DesignParts } from "../../sheet/document/read-design-parts.ts";

/** The part of a design that an open line can change, however it is read. */
export interface LineScope {
  readonly line: number;
  /** The requests and jobs that run the line. */
  readonly routes: readonly Route[];
  /** The boxes in which the line may change any data. */
  readonly stores: readonly Box[];
  /** The steps that the line may guard, delay, repeat or skip: its own, and those that follow. */
  readonly hops: readonly Hop[];
}

/** The scope of each placeholder in a design. */
export function lineScopes(blueprint: Blueprint, parts: DesignParts | undefined): LineScope[] {
  return (parts?.placeholders ?? []).map(({ line, unknown }) => {
    const routes = withConsumers(blueprint, routesAt(blueprint, parts, line));
    const hops = routes.flatMap((route) => hopsFrom(route, line));
    const own = hops.filter((hop) => hop.line === line);
    // Without a hop, the line's boxes are unknown. A server's step to itself may use its memory.
    const reached = own.length > 0 ? own : hops;
    const holders = reached.filter((hop) => reachesData(hop) || hop.from === hop.to);
    return { line, routes, hops, stores: unknown === "step" ? holders.map(({ to }) => to) : [] };
  });
}

/** Whether a hop's target can hold data or messages. */
export function reachesData(hop: Hop): boolean {
  const { kind, capacity } = hop.to;
  const isHolder = capacity.role === "store" || capacity.role === "broker";
  return isHolder || kind === "cdn" || kind === "external" || isLocal(hop);
}

/** Whether a route is a job, or a request that no user sends. */
export function isBackground({ task }: Route): boolean {
  return task === undefined || task.isInternal;
}

function routesAt({ routes }: Blueprint, parts: DesignParts | undefined, line: number): Route[] {
  const section = parts?.requests.find(({ lines }) => lines.some((it) => it.line === line));
  const drawn = (section?.lines ?? parts?.jobs ?? []).map((it) => it.line);
  const steps = drawn.filter((at) => routes.some(({ hops }) => hops.some((it) => it.line === at)));
  // A reply or a block has no hop, and belongs to the step above it or to the step below it.
  const nearest = steps.includes(line)
    ? [line]
    : [steps.findLast((at) => at < line), steps.find((at) => at > line)];
  return routes.filter(
    (route) => route.line === section?.line || route.hops.some((it) => nearest.includes(it.line)),
  );
}

/** Adds the jobs that start at a box which these routes reach. A placeholder sends no message that would join them. */
function withConsumers(blueprint: Blueprint, routes: readonly Route[]): Route[] {
  const all = new Set(routes);
  for (const { hops } of all)
    for (const job of blueprint.routes) {
      const start = job.request === undefined ? job.hops[0]?.from : undefined;
      if (hops.some((hop) => hop.to === start && reachesData(hop))) all.add(job);
    }
  return [...all];
}

/** A request's hops from a line on. All of a job's hops count, since the job may fail to finish what it has picked up. */
function hopsFrom(route: Route, line: number): readonly Hop[] {
  const first = route.hops.findIndex((hop) => hop.line === line);
  return first < 0 || isBackground(route) ? route.hops : route.hops.slice(first);
}
