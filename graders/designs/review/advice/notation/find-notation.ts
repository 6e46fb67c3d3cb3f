import { RULE_MESSAGES } from "../../../rules/look-up.ts";
import type { Worksheet } from "../../../sheet/document/parse-worksheet.ts";
import { diagnosticKey } from "../../../text/diagnostic.ts";
import { calculateSheet } from "../../verdict/calculate-sheet.ts";
import type { DesignVerdict } from "../../verdict/design-verdict.ts";
import { judgeDesign } from "../../verdict/judge-design.ts";
import { calculateOurs } from "../../verdict/our-design.ts";
import type { Subject } from "../../verdict/subject.ts";
import type { ReportedFinding } from "../findings.ts";
import { borrowedSteps } from "./borrowed-steps.ts";
import { type Failure, replacing, type Rewrite, rewritten, sourceOf } from "./rewrite.ts";
import {
  attributeRewrites,
  orderRewrites,
  patternRewrites,
  suspectSteps,
} from "./step-rewrites.ts";
import { boxRewrites, policyRewrites, tableRewrites } from "./table-rewrites.ts";

/** Limits on regrading. A grade that plays the incidents counts as several. */
const MAX_GRADES = { failure: 30, sheet: 60 };
const GRADES_PER_INCIDENT = 6;
const MAX_NEW_BOXES = 2;

/** Returns a function that finds the lines which fix a failure. It tries the usual remedies, and regrades after each. */
export function notationFinder(
  subject: Subject,
  sheet: Worksheet,
  verdict: DesignVerdict,
): (finding: ReportedFinding) => Rewrite | undefined {
  const { blueprint } = calculateSheet(subject, sheet);
  const source = sourceOf(sheet);
  const verdicts = new Map<string, DesignVerdict>();
  let grades = 0;
  return (finding) => {
    const ours = calculateOurs(subject).blueprint;
    const skipsIncidents = !finding.check.startsWith("incident.");
    const limit = Math.min(grades + MAX_GRADES.failure, MAX_GRADES.sheet);
    for (const rewrite of rewritesFor({ subject, sheet, blueprint, ours, finding, source })) {
      if (grades >= limit) break;
      const key = JSON.stringify([rewrite, skipsIncidents]);
      if (!verdicts.has(key)) grades += skipsIncidents ? 1 : GRADES_PER_INCIDENT;
      const after =
        verdicts.get(key) ??
        judgeDesign(subject, withNewBoxes(subject, rewritten(sheet, rewrite)), { skipsIncidents });
      verdicts.set(key, after);
      if (isFixed(finding, verdict, after)) return rewrite;
    }
    return undefined;
  };
}

/** Confirms the kind of each box that a rewrite has added, as the user will. */
function withNewBoxes(subject: Subject, sheet: Worksheet, left = MAX_NEW_BOXES): Worksheet {
  const { proposals } = calculateSheet(subject, sheet).blueprint.design;
  const edit = proposals.find(({ rule }) => rule === "confirm-kind")?.choices[0]?.edits[0];
  if (edit === undefined || left === 0) return sheet;
  const confirmed = rewritten(sheet, replacing(edit.line, ...edit.text.split("\n")));
  return withNewBoxes(subject, confirmed, left - 1);
}

/** The rewrites to try, smallest first. */
export function* rewritesFor(failure: Failure): Generator<Rewrite> {
  const { finding, blueprint } = failure;
  const hops = suspectSteps(failure);
  const box =
    blueprint.design.boxes.find(
      ({ name, line }) => name === finding.box || line === finding.line,
    ) ?? hops[0]?.to;
  const isAtBox = box !== undefined && box.line === finding.line;
  if (finding.check.startsWith("incident.")) yield* policyRewrites(failure);
  yield* tableRewrites(failure);
  if (finding.part !== undefined) return;
  if (isAtBox) yield* boxRewrites(failure, box);
  for (const hop of hops) yield* attributeRewrites(failure, hop);
  const isAtStep = hops[0]?.line === finding.line;
  if (!isAtStep && !isAtBox) yield* borrowedSteps(failure);
  for (const hop of hops) {
    yield* patternRewrites(failure, hop);
    if (!isAtBox) yield* orderRewrites(failure, hop);
  }
  if (isAtStep) yield* borrowedSteps(failure);
  if (box !== undefined && !isAtBox) yield* boxRewrites(failure, box);
}

/** Whether a failure is gone, and the checks that had run find nothing new, except to ask for a key's column. */
function isFixed(finding: ReportedFinding, before: DesignVerdict, after: DesignVerdict): boolean {
  if (after.problems.length > 0 || (before.isComputed && !after.isComputed)) return false;
  if (before.isComputed && countOnTrust(after) > countOnTrust(before)) return false;
  const [old, left] = [gatesOf(before), gatesOf(after)];
  const countIn = (gates: typeof old, { check, rule }: (typeof old)[0]): number =>
    gates.filter((it) => it.check === check && it.rule === rule).length;
  const hadRun = (id: string): boolean =>
    before.isComputed || id === "exact" || id === finding.check;
  const inPlace = left.filter((it) => it.check === finding.check && it.line === finding.line);
  const isLeft = inPlace.some((it) => diagnosticKey(it) === diagnosticKey(finding));
  return (
    !isLeft &&
    countIn(left, finding) < countIn(old, finding) &&
    left.every(
      (it) =>
        !hadRun(it.check) ||
        it.asks?.attribute === "column" ||
        countIn(left, it) <= countIn(old, it),
    )
  );
}

/** A rewrite that raises this count has only silenced a rule. */
export function countOnTrust({ notChecked }: DesignVerdict): number {
  return notChecked.filter(({ rule }) => RULE_MESSAGES[rule]?.isOnTrust === true).length;
}

function gatesOf({ checks }: DesignVerdict): ReportedFinding[] {
  return checks.flatMap(({ id, label, faults }) =>
    faults.filter(({ isGate }) => isGate).map((it) => ({ ...it, check: id, label })),
  );
}
