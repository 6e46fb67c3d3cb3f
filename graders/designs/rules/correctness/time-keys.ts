import type { Plan } from "../../calculate/plan.ts";
import { type Check, distinct, gate } from "../check.ts";
import { capacityOf } from "../../graph/design.ts";

/** All that is new has the same time, and so the same partition. The check of shard keys covers listed data. */
export function checkTimeKeys(plan: Plan): Check[] {
  const faults = plan.routes
    .flatMap(({ hops }) => hops)
    .flatMap((hop) => {
      const { to, attributes } = hop;
      const { keys = [], byData = new Map() } = plan.design.partitions.get(to) ?? {};
      const isSplit = to.kind !== "object" && (capacityOf(to).role !== "store" || to.shards !== 1);
      const isByTime =
        attributes.route === "by:time" ||
        (keys.includes("time") && ![...byData.values()].includes("time"));
      return isSplit && isByTime
        ? gate(`${to.name} is partitioned by time, so one partition gets all that is new`, hop)
        : [];
    });
  return faults.length === 0
    ? []
    : [{ id: "timeKey", label: "A key that grows with time", weight: 0, faults: distinct(faults) }];
}
