import type { Calculation } from "../../calculate/calculation.ts";
import type { DesignParts } from "../../sheet/document/read-design-parts.ts";
import { sum } from "../../quantity/score.ts";
import type { Check, Fault } from "../check.ts";
import { checkCost } from "./whole-bill.ts";
import { costlyMachines, idleMachines } from "./idle-machines.ts";
import { needlessLayers } from "./needless-layers.ts";
import { unusedBoxes } from "./unused-boxes.ts";

/** A sixth of the design's 60 points, however many other checks a task has. */
const SHARE_OF_OTHERS = 1 / 5;

/**
 * The first edition judges only the whole bill. Later ones also judge machines by themselves, and boxes
 * that add nothing.
 * @param ours our design under the same load
 * @param others the design's other checks
 */
export function checkWaste(
  calculation: Calculation,
  ours: Calculation,
  parts: DesignParts,
  others: readonly Check[],
): Check {
  const { blueprint } = calculation;
  const bill = checkCost(calculation, ours.costs);
  if (blueprint.edition.number === 1) return bill;
  // In a round, boxes may be there for the requests that are only sketched.
  const isWhole = blueprint.sketched.length === 0;
  const idle = isWhole ? idleMachines(calculation, ours) : [];
  const unused = isWhole ? unusedBoxes(blueprint, parts) : [];
  const isAsked = ({ rule, box }: Fault): boolean =>
    rule === "data-never-read" && unused.some((it) => it.box === box);
  const ofBill = bill.faults.filter((fault) => !isAsked(fault));
  const ofMachines = [...ofBill.filter(isAboutMachines), ...costlyMachines(calculation, ours)];
  // A total adds nothing to a finding about one box, unless only the total prevents a pass.
  const total = hasGate(idle)
    ? undefined
    : (ofMachines.find(({ isGate }) => isGate) ?? (idle.length === 0 ? ofMachines[0] : undefined));
  return {
    ...bill,
    weight: SHARE_OF_OTHERS * sum(others.map(({ weight }) => weight)),
    faults: [
      ...idle,
      ...(total === undefined ? [] : [total]),
      ...ofBill.filter((fault) => !isAboutMachines(fault)),
      ...needlessLayers(blueprint),
      ...unused,
    ],
  };
}

function isAboutMachines({ rule, params }: Fault): boolean {
  return rule === "too-expensive" && params.part === "machines";
}

function hasGate(faults: readonly Fault[]): boolean {
  return faults.some(({ isGate }) => isGate);
}
