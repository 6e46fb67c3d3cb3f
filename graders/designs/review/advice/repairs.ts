import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import { type Box, capacityOf } from "../../design/design.ts";
import { RULE_MESSAGES } from "../../rules/look-up.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import type { Repair } from "../../sheet/edit/repair.ts";
import { memoized } from "../../text/memoized.ts";
import { calculateSheet } from "../verdict/calculate-sheet.ts";
import { judgeDesign } from "../verdict/judge-design.ts";
import type { Subject } from "../verdict/subject.ts";
import { type ReportedFinding, findingsOf } from "./findings.ts";
import { resizeBox, sizeInWords } from "./resize-box.ts";
import { sizeArithmetic } from "./size-arithmetic.ts";

/** Returns a function that finds a one-line repair for a finding. Each repair is verified by regrading. */
export function repairsFor(
  subject: Subject,
  text: string,
  blueprint: Blueprint,
): (finding: ReportedFinding) => Repair | undefined {
  const sheetOf = memoized(parseWorksheet);
  const calculationOf = (changed: string): Calculation => calculateSheet(subject, sheetOf(changed));
  const findingsIn = memoized((changed): ReportedFinding[] | undefined => {
    const design = judgeDesign(subject, sheetOf(changed), { skipsIncidents: true });
    return design.problems.length > 0
      ? undefined
      : findingsOf(design, calculationOf(changed), subject.format);
  });
  const neededSize = (box: Box): Repair | undefined => {
    const unsized = calculationOf(resizeBox(text, box, undefined));
    const size = [...unsized.sizes].find(([{ name }]) => name === box.name)?.[1];
    return (
      size && {
        label: `Use ${sizeInWords(box, size)}`,
        reason: `That size gives ${box.name} room for its peak, and spares for failures.`,
        arithmetic: sizeArithmetic(unsized, box.name),
        text: resizeBox(text, box, size),
      }
    );
  };
  const candidate = ({ check, rule, line }: ReportedFinding): Repair | undefined => {
    if (check === "crash") return subject.format.repairCrash(text, blueprint, line);
    const box = blueprint.design.boxes.find((it) => it.line === line);
    if (box === undefined) return undefined;
    if (check === "machine") return secondReplica(text, box);
    return RULE_MESSAGES[rule]?.isAboutSize === true ? neededSize(box) : undefined;
  };
  return (finding) => {
    const repair = candidate(finding);
    const isLeft = ({ check, line }: ReportedFinding): boolean =>
      check === finding.check && line === finding.line;
    return repair && findingsIn(repair.text)?.some(isLeft) === false ? repair : undefined;
  };
}

/** Whether kata's repair of a finding would be another size. The user has to try a size of their own first. */
export function isAboutSize({ check, rule, note }: ReportedFinding): boolean {
  if (note?.rule === "needs-other-partition-key" || note?.rule === "at-budget-limit") return false;
  return check === "machine" || RULE_MESSAGES[rule]?.isAboutSize === true;
}

function secondReplica(text: string, box: Box): Repair {
  const size = resizeBox(text, box, { shards: box.shards ?? 1, copies: 2 });
  return capacityOf(box).copies === undefined
    ? {
        label: "Add a second machine",
        reason: "If either machine dies, the other still answers.",
        text: size,
      }
    : {
        label: "Add a second replica",
        reason: "Both replicas hold the same data, so either can die and the other takes over.",
        text: size,
      };
}
