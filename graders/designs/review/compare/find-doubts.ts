import type { Finding } from "../../rules/check.ts";
import type { Doubt } from "./comparison.ts";
import { boxesOf, type JudgedDesign, weaknessesIn } from "./judged-design.ts";

/** The findings about something missing, which may only have another name or not be drawn yet. */
const NOT_FOUND: ReadonlySet<Finding["rule"]> = new Set([
  "step-missing",
  "ask-unshown-operation",
  "ask-unshown-field",
]);

/** The checks in which kata suspects a fault in one design, and finds nothing in the other. */
export function findDoubts(design: JudgedDesign, other: JudgedDesign): Doubt[] {
  const doubts: Doubt[] = [];
  if (!other.gaps.hasCore) return doubts;
  for (const { id, label, faults } of design.verdict.checks) {
    const fault = faults.find((it) => it.ifNone !== undefined || NOT_FOUND.has(it.rule));
    if (fault === undefined || weaknessesIn(design, id).length > 0) continue;
    if (other.verdict.checks.some((it) => it.id === id && it.faults.length > 0)) continue;
    const request = /^request\.(.*)/.exec(id)?.[1];
    if (request !== undefined && other.gaps.unfinished.includes(request)) continue;
    const boxes = boxesOf(design, [{ ...fault, check: id, label }]);
    doubts.push({ check: id, label, request, fault, boxes });
  }
  return doubts;
}
