import type { Choice } from "../../design/choice.ts";
import { stepOf } from "../../design/design.ts";
import { type OpenQuestion, withEdits } from "../../design/open-question.ts";
import { parseWorksheet } from "../../sheet/document/parse-worksheet.ts";
import { TYPED } from "../../sheet/edit/dialect.ts";
import { appendToSection, editAsLf } from "../../sheet/edit/edit-lines.ts";
import { notationFinder } from "../advice/notation/find-notation.ts";
import { NEW_JOB, type Rewrite } from "../advice/notation/rewrite.ts";
import { SAFE_VALUES } from "../advice/notation/step-rewrites.ts";
import { calculateSheet } from "../verdict/calculate-sheet.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";
import { judgeDesign } from "../verdict/judge-design.ts";
import { calculateOurs } from "../verdict/our-design.ts";
import type { Subject } from "../verdict/subject.ts";
import type { OpenItem } from "./open-items.ts";

/** A change to the user's own design that settles an item. kata has graded the result. */
export interface SuggestedChange extends Rewrite {
  readonly changedSheet: string;
  /** The answer that makes the change, if the item is a question. */
  readonly choice?: Choice;
}

/** Each try takes a whole verdict. */
const MAX_TRIES = 10;

export function suggestChange(
  subject: Subject,
  text: string,
  verdict: DesignVerdict,
  item: OpenItem,
): SuggestedChange | undefined {
  if (subject.format.dialect !== TYPED) return undefined;
  if (item.kind === "choose" && item.answerBy !== "newStep")
    return item.answerBy === "reading"
      ? undefined
      : bestAnswer(subject, text, verdict, item.question);
  const [finding] = item.findings;
  const rewrite = finding && notationFinder(subject, parseWorksheet(text), verdict)(finding);
  return rewrite && { ...rewrite, changedSheet: withKinds(subject, withRewrite(text, rewrite)) };
}

/** The first answer that breaks nothing and raises no question, or else the first that breaks nothing. */
function bestAnswer(
  subject: Subject,
  text: string,
  verdict: DesignVerdict,
  question: OpenQuestion,
): SuggestedChange | undefined {
  const skipsIncidents = question.assumes?.breaks.check.startsWith("incident.") !== true;
  const judge = (sheet: string): DesignVerdict =>
    judgeDesign(subject, parseWorksheet(sheet), { skipsIncidents });
  const before = skipsIncidents ? judge(text) : verdict;
  let fallback: SuggestedChange | undefined;
  for (const choice of usualFirst(subject, text, question).slice(0, MAX_TRIES)) {
    const changedSheet = withEdits(text, choice.edits);
    const after = judge(changedSheet);
    if (countFailures(after) > countFailures(before)) continue;
    const notation = choice.edits.map((edit) => edit.text.trim());
    const replacesLines = choice.edits.map(({ line }) => line);
    const change = { notation, replacesLines, changedSheet, choice };
    if (after.questions.length < before.questions.length) return change;
    fallback ??= change;
  }
  return fallback;
}

/** Sorts the answers: what our design does at the same step, then the usual remedies, then the rest. */
function usualFirst(subject: Subject, text: string, question: OpenQuestion): Choice[] {
  const { hops } = calculateSheet(subject, parseWorksheet(text)).blueprint;
  const steps = hops.filter(({ line }) => question.lines.includes(line)).map(stepOf);
  const ours = calculateOurs(subject).blueprint.hops.filter((hop) => steps.includes(stepOf(hop)));
  const rank = ({ answer }: Choice): number => {
    const [name = "", value = ""] = answer.split("=");
    if (ours.some(({ attributes }) => attributes[name] === value)) return 0;
    return SAFE_VALUES[name]?.includes(value) === true ? 1 : 2;
  };
  return question.choices.toSorted((a, b) => rank(a) - rank(b));
}

function countFailures({ checks }: DesignVerdict): number {
  return checks.flatMap(({ faults }) => faults).filter((it) => it.isQuestion !== true).length;
}

function withRewrite(text: string, { notation, replacesLines }: Rewrite): string {
  const edits = replacesLines.map((line, at) => ({
    line,
    text: at > 0 ? "" : notation.join("\n"),
  }));
  if (edits.length > 0) return withEdits(text, edits);
  if (notation[0] !== NEW_JOB)
    return editAsLf(text, (it) => appendToSection(it, "Boxes", notation));
  const job = ["```mermaid", "sequenceDiagram", ...notation.slice(1), "```"];
  return editAsLf(text, (it) => appendToSection(it, "Background jobs", job));
}

/** Confirms the kind of each box that a rewrite has added. */
function withKinds(subject: Subject, text: string, triesLeft = MAX_TRIES): string {
  const { proposals } = calculateSheet(subject, parseWorksheet(text)).blueprint.design;
  const edits = proposals.find(({ rule }) => rule === "confirm-kind")?.choices[0]?.edits;
  return edits && triesLeft > 0 ? withKinds(subject, withEdits(text, edits), triesLeft - 1) : text;
}
