import { type PropertyResult, shareOfLimit, worstMeasure } from "../../../graders/model/index.ts";
import { culpritsOf } from "../act/act-facts.ts";

/**
 * Whether one fix may cure both failures. One bug often breaks several rules. But each act strains a
 * different part of a design, so acts belong together only if the evidence is the same.
 */
export function mayShareReason(a: PropertyResult, b: PropertyResult): boolean {
  if (a.isAct !== true && b.isAct !== true) return true;
  const reason = reasonOf(a);
  return reason !== undefined && reason === reasonOf(b);
}

/** The calls that take an act over a limit, whichever key they hit most. */
function reasonOf({ act }: PropertyResult): string | undefined {
  const worst = act && worstMeasure(act.measures);
  if (act === undefined || worst === undefined || shareOfLimit(worst) <= 1) return undefined;
  const flows = act.flows.map((flow) => ({ ...flow, hotKey: undefined }));
  return culpritsOf({ ...act, flows }).flows[0]?.text;
}
