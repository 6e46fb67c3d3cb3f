import type { Plan, Route } from "../../calculate/plan.ts";
import type { Fault } from "../check.ts";
import { isLocal, stepOf } from "../../graph/design.ts";
import { unlessExempt } from "./conditions.ts";
import { ownerFault } from "./owners.ts";

/** What each server keeps to itself holds for all only if each row has one owner, or a store has it too. */
export function unownedData(plan: Plan, { hops }: Route): Fault[] {
  const all = plan.routes.flatMap((route) => route.hops);
  return hops.filter(isLocal).flatMap((hop) => {
    const { shared } = plan.data(hop.name);
    const uses = all.filter(({ name }) => name === hop.name);
    // A snapshot on disk puts nothing in order.
    const isOrdered = plan.task.hotKeys.some((it) => it.isOrdered && it.step === stepOf(hop));
    const isStored = !isOrdered && !uses.every(isLocal);
    if (
      shared === undefined ||
      isStored ||
      hop !== uses.find((it) => isLocal(it) && it.verb === "write")
    )
      return [];
    const fault = ownerFault(plan, hop);
    return unlessExempt(plan, shared.unless, fault === undefined ? [] : [fault]);
  });
}
