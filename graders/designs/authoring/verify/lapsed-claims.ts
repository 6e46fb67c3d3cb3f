import { isOutdated } from "../../task/editions/editions.ts";
import type { System } from "../../task/system.ts";
import { isKnownId } from "./unknown-ids.ts";

export const WHY_LAPSED =
  "An earlier release of kata may have judged this design more strictly. Correct the claim, or change the design.";

/**
 * Whether an author's claim that a design fails may have been true under an earlier release. Such a claim only gets a
 * remark, so that a verified task stays verified when kata becomes more lenient.
 */
export function mayHaveLapsed(
  system: System,
  { fails = [], rules = [] }: { fails?: readonly string[]; rules?: readonly string[] } = {},
): boolean {
  return (
    isOutdated(system.design?.edition) &&
    fails.every((id) => isKnownId("fails", id, system)) &&
    rules.every((id) => isKnownId("rule", id, system))
  );
}
