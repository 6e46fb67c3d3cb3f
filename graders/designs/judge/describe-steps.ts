import type { Plan, Route } from "../calculate/plan.ts";
import { coordinationOf, regionTripsOf } from "../calculate/regions.ts";
import { spreadFor } from "../calculate/shard-key.ts";
import { type HopTraffic, trafficOf } from "../calculate/traffic.ts";
import { percent } from "../quantity/figures.ts";
import { formatQuantity } from "../quantity/format-quantity.ts";
import { type Hop, isAwaited, isLocal } from "../graph/design.ts";

/** A step as it was understood. */
export interface UnderstoodStep {
  readonly line: number;
  readonly text: string;
}

export function describeSteps(plan: Plan, route: Route): UnderstoodStep[] {
  return [...trafficOf(plan, route, {})].map(([hop, traffic]) => {
    const remarks = remarksOn(plan, route, hop, traffic).filter((it) => it !== false);
    return {
      line: hop.line,
      text: actionOf(hop) + (remarks.length === 0 ? "" : ` (${remarks.join(", ")})`),
    };
  });
}

function actionOf(hop: Hop): string {
  const [from, to, { name }] = [hop.from.name, hop.to.name, hop];
  const place = isLocal(hop) ? "its own memory" : to;
  switch (hop.verb) {
    case "read":
      return `${from} reads ${name} from ${place}`;
    case "write":
      return hop.isDelete === true
        ? `${from} deletes ${name} from ${place}`
        : `${from} writes ${name} to ${place}`;
    case "work":
      return `${to} does the work \`${name}\``;
    case "send":
      return `${from} sends to ${to}`;
    case "deliver":
      return `${from} delivers to ${to}`;
    case "push":
      return `${from} pushes to ${to}`;
    case "hold":
      return `${from} holds a connection to ${to}`;
    case "ack":
      return `${from} acknowledges the message`;
    case "pass":
      return hop.from === hop.to
        ? `${from} does something that kata does not compute`
        : `${from} calls ${to}`;
    case "call":
    case "visit":
      return `${from} calls ${to}`;
  }
}

function remarksOn(
  plan: Plan,
  route: Route,
  hop: Hop,
  { share, isMiss }: HopTraffic,
): (string | false)[] {
  const { verb, name, to, everySeconds, outboxOf } = hop;
  const count = plan.countOf(route, hop);
  const isData = verb === "read" || verb === "write";
  const scatters =
    verb === "read" &&
    to.shards !== 1 &&
    spreadFor(plan, to, name, route.request)?.scatters.includes(route.request ?? "");
  const { leader, isQuorum } = coordinationOf(hop);
  const trips = regionTripsOf(plan, hop);
  return [
    count !== 1 && count !== 0 && `×${formatQuantity(count, "count")}`,
    isData && !plan.data(name).isListed && "your own data",
    isMiss && `on a miss: ${percent(share)}`,
    count === 1 &&
      hop.branch === "always" &&
      hop.lanes.some(({ isParallel }) => !isParallel) &&
      "its branch counts in full",
    plan.isTyped && verb === "call" && hop.attributes.timeout === undefined && "no timeout",
    plan.isTyped && hop.lanes.some(({ isParallel }) => isParallel) && "side by side",
    hop.isOptional === true && "counted as if its condition always held",
    plan.isTyped && verb === "write" && hop.part > 0 && "in the same transaction",
    verb === "pass" &&
      hop.parent?.verb === "hold" &&
      hop.from.kind === "balancer" &&
      "the connection stays open",
    hop.branch === "rare" && (plan.isTyped ? "on a failure, or rarely: 1%" : "after a failure"),
    scatters === true && "all shards",
    leader !== undefined && (leader === "home" ? "in the home region" : "at the one leader"),
    isQuorum && "by quorum",
    trips > 0 && `${trips === 1 ? "a round trip" : "two round trips"} between regions`,
    everySeconds !== undefined && `every ${formatQuantity(everySeconds, "duration")}`,
    outboxOf !== undefined && `from the changes of ${outboxOf.name}`,
    route.task?.isInternal === false && !isAwaited(hop) && "not waited for",
    ...Object.entries(plan.isTyped ? hop.attributes : {}).map((pair) => pair.join("=")),
  ];
}
