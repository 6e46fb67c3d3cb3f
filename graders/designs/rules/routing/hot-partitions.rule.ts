import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { requestRate } from "../../calculate/traffic.ts";
import { ancestorsOf, capacityOf, isBatched } from "../../design/design.ts";
import { isSameKey } from "../../design/is-same-key.ts";
import { type Fault, gate } from "../check.ts";

/** One machine consumes a partition, so a queue's busiest key must fit one machine. */
export function hotPartitions(blueprint: Blueprint, route: Route): Fault[] {
  // Writes that need one order have no other choice.
  if (blueprint.task.hotKeys.some(({ isOrdered }) => isOrdered)) return [];
  const spreads = route.hops
    .filter(({ verb }) => verb === "write")
    .flatMap(({ name }) => Object.entries(blueprint.data(name).shardKeys));
  const hotShareOf = (key: string): number =>
    Math.max(
      0,
      ...spreads.filter(([it]) => isSameKey(it, key)).map(([, { hotShare }]) => hotShare),
    );
  return route.hops.flatMap((hop) => {
    const { verb, from, to, parent } = hop;
    // A later queue may carry sums.
    const isFirst = ancestorsOf(hop).every((it) => it.from.kind !== "queue");
    if (!isFirst || verb !== "deliver" || from.kind !== "queue" || isBatched(parent)) return [];
    const stated = hop.attributes.route ?? parent?.attributes.route;
    const keys =
      stated === undefined
        ? (blueprint.design.partitions.get(from)?.keys ?? [])
        : [stated.replace("by:", "")];
    const perSecond =
      keys.length === 1 ? requestRate(blueprint, route, {}) * hotShareOf(keys[0] ?? "") : 0;
    const { reads = Infinity } = capacityOf(to);
    const params = {
      queue: from.name,
      key: keys[0] ?? "",
      consumer: to.name,
      perSecond,
      limit: reads,
    };
    return perSecond > blueprint.edition.thresholds.hotKey * reads
      ? gate({ rule: "hot-partition", params }, hop)
      : [];
  });
}
