import {
  type ShownScript,
  type Timeline,
  valuesText,
  valueText,
} from "../../../graders/designs/index.ts";

/**
 * Says whether a timeline comes from a script or from the design's steps. A script shows only what its author
 * modeled.
 */
export function captionOf(script: ShownScript | undefined): string {
  return script ? "kata runs a small script of this scene" : "An example with the design's steps";
}

export function givenText({ given }: Timeline): string {
  return given.length === 0
    ? ""
    : `The steps use ${given.length === 1 ? "this fixed value" : "these fixed values"}: ${valuesText(given)}.`;
}

export function endingOf({ harm }: Timeline, script: ShownScript | undefined): string {
  if (harm !== undefined) return harm;
  const { orderCount = 1 } = script ?? {};
  if (orderCount === 1) return "The failure does not occur in this run.";
  const orders = orderCount === 2 ? "both" : `all ${valueText(orderCount)}`;
  return `kata tried ${orders} possible orders of these steps, and the failure never occurs.`;
}
