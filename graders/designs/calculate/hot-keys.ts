import { type Box, capacityOf, isLocal, stepOf } from "../design/design.ts";
import type { Blueprint } from "./blueprint.ts";
import { requestRate, type Surge } from "./traffic.ts";

/** The requests that a hot key makes busier than their peak. That traffic passes every box on their path. */
export function surgesOf(blueprint: Blueprint): Surge[] {
  if (!blueprint.edition.settings.hotKeysLoadPaths) return [];
  return blueprint.routes.flatMap((route): Surge | [] => {
    const { request } = route;
    const rates = blueprint.task.hotKeys
      .filter((it) => it.request === request)
      .map(({ rate }) => blueprint.value(rate));
    const times = Math.max(0, ...rates) / requestRate(blueprint, route, {});
    // A formula may round differently from the peak that it repeats.
    return request !== undefined && times > 1.001 && times < Infinity ? { request, times } : [];
  });
}

/** How many replicas of one shard it takes to serve the hot keys that are read from a box. */
export function replicasForHotKeys(blueprint: Blueprint, box: Box): number {
  const { reads = Infinity } = capacityOf(box);
  const rates = blueprint.task.hotKeys.flatMap(({ request, step, rate }) => {
    const first = blueprint.route(request)?.hops.find((hop) => stepOf(hop) === step);
    return first?.to === box && first.verb === "read" && !isLocal(first)
      ? blueprint.value(rate)
      : [];
  });
  return Math.ceil(Math.max(0, ...rates) / reads);
}
