import type { Calculation } from "../../calculate/calculation.ts";
import type { Blueprint } from "../../calculate/blueprint.ts";
import { type Hop, capacityOf, isAwaited, isDurableWrite } from "../../design/design.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Check, Fault } from "../check.ts";

/** Any one machine dies. Work that only waits for its successor is not lost. */
export function checkMachine({ blueprint, sizes }: Calculation): Check {
  const faults = new Map<string, Fault>();
  for (const { request = "", task, hops } of blueprint.routes) {
    for (const hop of task === undefined ? [] : hops) {
      const { to } = hop;
      if (sizes.get(to)?.copies !== 1 || faults.has(to.name)) continue;
      const isNeeded =
        task?.isInternal === false && isAwaited(hop) && !isDispensable(blueprint, hop);
      const loss = lossOf(blueprint, hop, isNeeded ? request : undefined);
      if (loss !== undefined)
        faults.set(to.name, { ...loss, isGate: true, line: to.line, box: to.name });
    }
  }
  return { id: "machine", label: "A machine dies", weight: 0, faults: [...faults.values()] };
}

/** @param request the request that cannot do without this hop, if any */
function lossOf(
  blueprint: Blueprint,
  hop: Hop,
  request: string | undefined,
): Diagnostic | undefined {
  const unit = capacityOf(hop.to).copies === undefined ? "machine" : "copy";
  const single = { box: hop.to.name, unit } as const;
  if (isDurableWrite(hop) && hop.verb === "send")
    return { rule: "single-machine-loses-messages", params: single };
  if (isDurableWrite(hop) && blueprint.data(hop.name).loss === "never")
    return { rule: "single-machine-loses-data", params: { ...single, data: hop.name } };
  return request === undefined
    ? undefined
    : { rule: "single-machine-stops-request", params: { ...single, request } };
}

/** Whether a request can do without this hop. */
export function isDispensable(blueprint: Blueprint, hop: Hop): boolean {
  if (hop.to.kind !== "cache" && hop.to.kind !== "bus") return false;
  return (
    hop.verb !== "read" ||
    blueprint.fallbackOf(hop) !== undefined ||
    blueprint.data(hop.name).loss === "harmless"
  );
}
