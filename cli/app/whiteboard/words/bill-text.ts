import { type Box, type Cost, dollars } from "../../../../graders/designs/index.ts";

/** `$300K a month for traffic to users, $55K for machines` */
export function billText({ kind }: Box, { machines, data, traffic }: Cost): string {
  const storage = kind === "object" ? "storage and calls" : "storage";
  return Object.entries({ machines, "traffic to users": traffic, [storage]: data - traffic })
    .filter(([, amount]) => amount >= 1)
    .toSorted(([, a], [, b]) => b - a)
    .map(([part, amount], at) => `${dollars(amount)}${at === 0 ? " a month" : ""} for ${part}`)
    .join(", ");
}
