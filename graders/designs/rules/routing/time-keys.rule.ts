import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Check, distinct, gate } from "../check.ts";
import { capacityOf } from "../../design/design.ts";

/** New rows share a timestamp, so a key that is a time sends them all to one partition. `checkShardKeys` covers the task's own data. */
export function checkTimeKeys(blueprint: Blueprint): Check[] {
  const faults = blueprint.routes
    .flatMap(({ hops }) => hops)
    .flatMap((hop) => {
      const { to, attributes } = hop;
      const { keys = [], byData = new Map() } = blueprint.design.partitions.get(to) ?? {};
      const isSplit = to.kind !== "object" && (capacityOf(to).role !== "store" || to.shards !== 1);
      const isByTime =
        attributes.route === "by:time" ||
        (keys.includes("time") && ![...byData.values()].includes("time"));
      return isSplit && isByTime
        ? gate({ rule: "partitioned-by-time", params: { box: to.name } }, hop)
        : [];
    });
  return faults.length === 0
    ? []
    : [{ id: "timeKey", label: "Partitioning by time", weight: 0, faults: distinct(faults) }];
}
