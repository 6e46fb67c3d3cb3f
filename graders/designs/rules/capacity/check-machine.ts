import type { Calculation } from "../../calculate/calculation.ts";
import type { Plan } from "../../calculate/plan.ts";
import { type Hop, capacityOf, isAwaited, isDurableWrite } from "../../graph/design.ts";
import type { Check, Fault } from "../check.ts";

/** Any one machine dies. Work that only waits for its successor is not lost. */
export function checkMachine({ plan, sizes }: Calculation): Check {
  const faults = new Map<string, Fault>();
  for (const { request, task, hops } of plan.routes) {
    for (const hop of task === undefined ? [] : hops) {
      const { to } = hop;
      if (sizes.get(to)?.copies !== 1 || faults.has(to.name)) continue;
      const isNeeded = task?.isInternal === false && isAwaited(hop) && !isDispensable(plan, hop);
      const outcome = lossOf(plan, hop) ?? (isNeeded ? `\`${request}\` stops` : undefined);
      const text = `${to.name} has no second ${capacityOf(to).copies === undefined ? "machine" : "copy"}, so ${outcome}`;
      if (outcome !== undefined)
        faults.set(to.name, { text, isGate: true, line: to.line, box: to.name });
    }
  }
  return { id: "machine", label: "A machine dies", weight: 0, faults: [...faults.values()] };
}

function lossOf(plan: Plan, hop: Hop): string | undefined {
  if (!isDurableWrite(hop)) return undefined;
  if (hop.verb === "send") return "its messages are lost";
  return plan.data(hop.name).loss === "never" ? `${hop.name} are lost` : undefined;
}

/** Whether a request can do without this hop. */
export function isDispensable(plan: Plan, hop: Hop): boolean {
  if (hop.to.kind !== "cache" && hop.to.kind !== "bus") return false;
  return (
    hop.verb !== "read" ||
    plan.fallbackOf(hop) !== undefined ||
    plan.data(hop.name).loss === "harmless"
  );
}
