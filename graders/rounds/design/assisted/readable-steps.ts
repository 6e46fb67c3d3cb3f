import { diffArrays } from "diff";
import { sentenceOf, type SentencePart } from "../../../editor/build/sentence.ts";
import { fenceBody } from "../../../designs/syntax/board/edit-lines.ts";
import { changeStep } from "../../../editor/edit/edit-steps.ts";
import {
  type Diagram,
  readBoard,
  type BoardStep,
} from "../../../designs/syntax/board/read-board.ts";
import { lineOf, readableLabel, readingAt } from "../../../editor/line/step-line.ts";
import type { StepPlace } from "../../../editor/line/write-label.ts";
import { takeValues } from "../../../designs/syntax/writer/print-values.ts";
import { unescaped } from "../../../designs/syntax/reader/unescaped.ts";
import type { System } from "../../../designs/problem/system.ts";
import { meaningfulWords } from "../../../designs/text/filler-words.ts";

/** How the steps of one request or job have changed, in the board's words. */
export interface ChangedSteps {
  readonly id: string;
  readonly title: string;
  readonly added: readonly { readonly number: number; readonly sentence: string }[];
  readonly removed: readonly string[];
}

export function changedSteps(system: System, before: string, after: string): ChangedSteps[] {
  const changes: ChangedSteps[] = [];
  for (const diagram of readBoard(after).diagrams) {
    const old = readBoard(before).diagrams.find(({ id }) => id === diagram.id);
    if (old !== undefined && textOf(before, old) === textOf(after, diagram)) continue;
    const was = old === undefined ? [] : readSteps(system, before, old).map(withEnds);
    const now = readSteps(system, after, diagram).map(withEnds);
    const added: { number: number; sentence: string }[] = [];
    const removed: string[] = [];
    let number = 0;
    for (const run of diffArrays(was, now))
      for (const sentence of run.value) {
        if (run.removed) removed.push(sentence);
        else number += 1;
        if (run.added) added.push({ number, sentence });
      }
    const title = diagramTitle(system, now.length === 0 ? (old ?? diagram) : diagram);
    if (added.length + removed.length > 0) changes.push({ id: diagram.id, title, added, removed });
  }
  return changes;
}

function textOf(sheet: string, { fences }: Diagram): string {
  return fences.map((fence) => fenceBody(sheet, fence)).join("\n");
}

/** A request or a job, named by what it does. */
export function diagramTitle({ design }: System, { id, name, isJob }: Diagram): string {
  return isJob ? `the job “${name}”` : `“${design?.requests[id]?.label ?? name}”`;
}

/** Replaces bracketed attributes with phrases. The worksheet still parses to the same design. */
export function withReadableLabels(system: System, sheet: string): string {
  let text = sheet;
  for (const diagram of readBoard(sheet).diagrams)
    for (const step of diagram.steps.filter((it) => /\[[^\]]*=/.test(it.text))) {
      const place = placeOf(system, sheet, diagram, step);
      if (place === undefined) continue;
      text = changeStep(text, diagram, step, { text: readableLabel(place, step) });
    }
  return text;
}

/** A step as kata reads it. */
export interface ReadStep {
  readonly from: string;
  readonly to: string;
  /** For example, `insert links, with a UUID`. */
  readonly sentence: string;
  /** The words of the step that kata keeps, but does not test. */
  readonly comment: string;
}

export function readSteps(system: System, sheet: string, diagram: Diagram): ReadStep[] {
  return diagram.steps.map((step) => {
    const { from, to } = step;
    const typed = unescaped(step.text);
    const place = placeOf(system, sheet, diagram, step);
    if (place === undefined) return { from, to, sentence: typed, comment: "" };
    const { parts, note } = sentenceOf(place);
    if (parts.length === 0)
      return { from, to, sentence: `“${typed}” (kata cannot read this yet)`, comment: "" };
    // `note` omits the label of a plain call, which is the call's name, so fall back to the ignored words.
    const words = note || readingAt(place, step).ignored.join(" ");
    const remark = meaningfulWords(words).length > 0 ? ` (${unescaped(words)})` : "";
    const operations = parts.map(partWords).filter(Boolean);
    const sentence = `${operations.join(" + ")}${ownCase(place)}${remark}`;
    const hasComment = note !== "" && remark !== "" && !step.isReply;
    return { from, to, sentence, comment: hasComment ? unescaped(note) : "" };
  });
}

/** Formats a step with its endpoints: `Web → MySQL: insert links, with a UUID`. */
export function withEnds({ from, to, sentence }: ReadStep): string {
  return `${from} → ${to}: ${sentence}`;
}

/** The candidate's words for a case that kata has no clause for, such as "offline". */
function ownCase(place: StepPlace): string {
  const { timing } = lineOf(place);
  const block = place.at.frames.findLast(({ keyword }) => ["alt", "else", "opt"].includes(keyword));
  const isWorded =
    timing.has("miss") || (timing.has("branch") && timing.get("branch") !== "sometimes");
  return !block?.label || isWorded ? "" : `, in the case “${block.label.replace("[]", "").trim()}”`;
}

function partWords({ part, shownVerb: verb, code, clauses }: SentencePart): string {
  const check = part.check ?? [];
  if (code !== undefined) return [code.text, code.clauses, check].flat().join(", ");
  const values = takeValues(part.verb, new Map(part.attributes), "clause", part.statement);
  const operation = [verb, verb === "call" ? "" : part.data, ...values].filter(Boolean).join(" ");
  return [operation, clauses.flatMap(({ text }) => text ?? []), check].flat().join(", ");
}

function placeOf(
  system: System,
  text: string,
  diagram: Diagram,
  at: BoardStep,
): StepPlace | undefined {
  const task = system.design;
  return { text, subject: { system, task }, diagram, at };
}
