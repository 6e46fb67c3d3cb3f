import type { Blueprint } from "../../calculate/blueprint.ts";
import { type OpenQuestion, withEdits } from "../../design/open-question.ts";
import type { Fault } from "../../rules/check.ts";
import { isAnswerLine } from "../../sheet/answers/is-answer-line.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { withMessage } from "../../sheet/drawing/step-label.ts";
import { diagnosticKey } from "../../text/diagnostic.ts";
import { type NumberedLine, numberLines } from "../../text/numbered-line.ts";
import type { Finding } from "../advice/findings.ts";
import { calculateSheet } from "../verdict/calculate-sheet.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";
import { judgeDesign } from "../verdict/judge-design.ts";
import type { Subject } from "../verdict/subject.ts";
import { type OpenItem, questionItem } from "./open-items.ts";

/** A line of the sheet without one of its answers. */
interface Retraction extends NumberedLine {
  /** For an answer at a step. Any other answer is a whole line. */
  readonly attribute?: string;
}

/** Each try takes a whole verdict. */
const MAX_TRIES = 6;

/** The question whose answer has led to a finding: without that answer kata asks, and another answer would do better. */
export function askAgain(subject: Subject, text: string, finding: Finding): OpenItem | undefined {
  const lines = numberLines(text, 1);
  const { blueprint } = calculateSheet(subject, parseWorksheet(text));
  const judge = (changed: string): DesignVerdict =>
    judgeDesign(subject, parseWorksheet(changed), { skipsIncidents: true });
  const retractions: Retraction[] =
    finding.part === undefined
      ? answersAtSteps(blueprint, lines, finding)
      : lines.filter((it) => isAnswerLine(it.text)).map(({ line }) => ({ line, text: " " }));
  const isFinding = (it: Pick<Finding, "rule" | "line">): boolean =>
    it.rule === finding.rule && it.line === finding.line;
  const original = judge(text);
  const known = original.questions.map(diagnosticKey);
  const isCured = (changed: string): boolean => {
    const left = failuresOf(judge(changed));
    return !left.some(isFinding) && left.length < failuresOf(original).length;
  };
  for (const retraction of retractions.slice(0, MAX_TRIES)) {
    const retracted = withEdits(text, [retraction]);
    const { checks, questions } = judge(retracted);
    if (checks.some(({ faults }) => faults.some(isFinding))) continue;
    const { line, attribute } = retraction;
    const question = questions.find((it) =>
      attribute === undefined
        ? !known.includes(diagnosticKey(it))
        : it.lines.includes(line) && it.choices.some((c) => c.answer.startsWith(`${attribute}=`)),
    );
    if (question === undefined) continue;
    if (attribute === undefined) return questionItem(blueprint, deletingLine(question, line));
    // Some rules wait for an answer that has nothing to do with their finding.
    if (question.choices.some(({ edits }) => isCured(withEdits(retracted, edits))))
      return questionItem(blueprint, question);
  }
  return undefined;
}

function failuresOf({ checks }: DesignVerdict): Fault[] {
  return checks.flatMap(({ faults }) => faults).filter(({ isQuestion }) => isQuestion !== true);
}

/** Those of the finding's own step, and then those of the other steps with its data. */
function answersAtSteps(
  { hops }: Blueprint,
  lines: readonly NumberedLine[],
  finding: Finding,
): Retraction[] {
  const own = hops.filter(({ line }) => line === finding.line);
  const related = hops.filter((hop) => own.some((it) => it !== hop && it.name === hop.name));
  return [...new Set([...own, ...related])].flatMap(({ line, part, attributes }) =>
    Object.keys(attributes).map((attribute) => ({
      line,
      attribute,
      text: withoutAttribute(lines[line - 1]?.text ?? "", part, attribute),
    })),
  );
}

function withoutAttribute(line: string, part: number, name: string): string {
  return withMessage(line, ({ parts, comment }) => ({
    comment,
    parts: parts.map((it, at) =>
      at === part ? { ...it, pairs: it.pairs?.filter(([own]) => own !== name) } : it,
    ),
  }));
}

/** Each new answer takes the place of the old one. */
function deletingLine(question: OpenQuestion, line: number): OpenQuestion {
  const choices = question.choices.map((it) => ({
    ...it,
    edits: [{ line, text: "" }, ...it.edits],
  }));
  return { ...question, choices };
}
