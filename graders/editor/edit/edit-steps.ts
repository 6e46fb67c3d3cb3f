import { participantId } from "../../model/participant-id.ts";
import { readHeading } from "../../designs/syntax/document/tidy-headings.ts";
import { STATEMENT_END } from "../../designs/syntax/drawing/read-sequence.ts";
import { escapeForMermaid } from "../../designs/syntax/drawing/step-label.ts";
import {
  appendToSection,
  type Fence,
  lineAt,
  setFenceBody,
  spliceLines,
} from "../../designs/syntax/board/edit-lines.ts";
import type { Board, Diagram, BoardStep } from "../../designs/syntax/board/read-board.ts";
import { checksBelow } from "./step-checks.ts";

export type NewStep = Pick<BoardStep, "from" | "to" | "arrow" | "text">;

const ARROWS = { solid: "->>", open: "-)", dotted: "-->>" } as const;
const INDENT_AND_NUMBER = /\s*(?:\d+[.)]\s+)?/.source;
const BOX_NAME = "[^:]+?";
/** Matches an arrow, with Mermaid's optional activation sign (`+` or `-`) and the surrounding spaces. */
const ARROW = /\s*(?:<<-{1,2}>>|[-—–]{1,2}(?:>>|[>)])|→)[+-]?\s*/.source;
const LABEL = /(?:\s*:\s*(.*?))/.source;
const COMMENT = /(\s+%%.*)/.source;
/** A step's line. Captures its indent, caller, arrow, target, label and comment. */
const MESSAGE = new RegExp(
  String.raw`^(${INDENT_AND_NUMBER})(${BOX_NAME})(${ARROW})(${BOX_NAME})${LABEL}?${COMMENT}?\s*$`,
);
export const EMPTY_DIAGRAM = ["```mermaid", "sequenceDiagram", "```"];
const OPENING = /^\s*(?:opt|loop|break|critical|par|alt)\b[^;]*$/i;
export const END = /^\s*end\s*$/i;

/** Adds a step after `after`, outside any blocks that end there. By default, appends it to the diagram. */
export function addStep(
  text: string,
  diagram: Diagram,
  step: NewStep,
  after: BoardStep | undefined = diagram.steps.at(-1),
): string {
  return addLines(text, diagram, [stepLine(diagram, step)], after);
}

/** Formats a step as a Mermaid line, with this diagram's participant IDs. */
export function stepLine(diagram: Diagram, { from, to, arrow, text }: NewStep): string {
  return `${idOf(diagram, from)}${ARROWS[arrow]}${idOf(diagram, to)}: ${oneLine(text)}`;
}

/**
 * Adds lines after a step, or to an empty diagram.
 * @param maxEnds how many `end` lines after that step to skip at most
 */
export function addLines(
  text: string,
  diagram: Diagram,
  lines: readonly string[],
  after: BoardStep | undefined,
  maxEnds = Infinity,
): string {
  const indented = (indent: string): string[] => lines.map((line) => indent + line);
  if (after === undefined) {
    const [fence] = diagram.fences;
    const header = fence?.length === 0 ? ["sequenceDiagram"] : [];
    if (fence !== undefined)
      return spliceLines(text, fence.line + fence.length, 0, [...header, ...indented("  ")]);
    return spliceLines(text, diagram.line + 1, 0, [
      "",
      ...EMPTY_DIAGRAM.toSpliced(2, 0, ...indented("  ")),
    ]);
  }
  const own = after.line + checksBelow(text.split("\n"), after.line).length;
  let last = own;
  while (last - own < maxEnds && END.test(lineAt(text, last + 1))) last += 1;
  return spliceLines(text, last + 1, 0, indented(indentOf(lineAt(text, last))));
}

/** Changes some fields of a step, and preserves the formatting of the rest. */
export function changeStep(
  text: string,
  diagram: Diagram,
  step: BoardStep,
  change: Partial<NewStep>,
): string {
  return rewriteStep(text, step, (statement) => {
    const [, lead = "", from, arrow, to, message = "", comment = ""] =
      MESSAGE.exec(statement) ?? [];
    if (from === undefined) return [statement];
    const parts = [
      lead,
      change.from === undefined ? from : idOf(diagram, change.from),
      change.arrow === undefined ? arrow : arrow?.replace(/\S*[>)→]/, ARROWS[change.arrow]),
      change.to === undefined ? to : idOf(diagram, change.to),
      `: ${change.text === undefined ? message : oneLine(change.text)}`.trimEnd(),
      comment,
    ];
    return [parts.join("")];
  });
}

/** Adds a step right before or after another, in the same block. */
export function addStepBeside(
  text: string,
  diagram: Diagram,
  step: BoardStep,
  added: NewStep,
  side: "before" | "after",
): string {
  const line = indentOf(lineAt(text, step.line)) + stepLine(diagram, added);
  const checkCount = side === "after" ? checksBelow(text.split("\n"), step.line).length : 0;
  if (checkCount > 0) return spliceLines(text, step.line + checkCount + 1, 0, [line]);
  return rewriteStep(text, step, (statement) => [
    side === "before" ? `${line}\n${statement}` : `${statement}\n${line}`,
  ]);
}

/** The chosen steps, plus the responses that their removal would orphan, in line order. */
export function stepsWithReplies(
  { diagrams }: Board,
  isChosen: (step: BoardStep) => boolean,
): BoardStep[] {
  const chosen: BoardStep[] = [];
  for (const { steps } of diagrams) {
    for (const [at, step] of steps.entries()) {
      const earlier = steps.slice(0, at);
      const remaining = earlier.filter((call) => !chosen.includes(call));
      const losesAll = (matches: (call: BoardStep) => boolean): boolean =>
        earlier.some(matches) && !remaining.some(matches);
      // A response needs a call from its receiver, and a call to its sender.
      const isOrphan =
        step.isReply &&
        (losesAll(({ from }) => from === step.to) || losesAll(({ to }) => to === step.from));
      if (isChosen(step) || isOrphan) chosen.push(step);
    }
  }
  return chosen.toSorted((a, b) => a.line - b.line);
}

/** Removes a step with its checks, and any blocks that become empty. */
export function removeStep(text: string, step: BoardStep): string {
  const checkCount = checksBelow(text.split("\n"), step.line).length;
  let result = rewriteStep(spliceLines(text, step.line + 1, checkCount), step, () => []);
  for (let line = step.line; ; line -= 1) {
    const isEmpty =
      step.frames.some(({ block }) => block === line - 1) &&
      OPENING.test(lineAt(result, line - 1)) &&
      END.test(lineAt(result, line));
    if (!isEmpty) return result;
    result = spliceLines(result, line - 1, 2);
  }
}

export function addJob(text: string): string {
  return appendToSection(text, "Background jobs", EMPTY_DIAGRAM);
}

/** Removes a job's diagram and its heading. */
export function removeJob(text: string, { headingLine, fences: [fence] }: Diagram): string {
  if (fence === undefined) return text;
  const first = headingLine ?? fence.line - 1;
  const start = lineAt(text, first - 1) === "" ? first - 1 : first;
  return spliceLines(text, start, fence.line + fence.length + 1 - start);
}

/** Writes the heading above a job's diagram. An empty name removes the heading. */
export function nameJob(
  text: string,
  { headingLine, fences: [fence] }: Diagram,
  typed: string,
): string {
  const name = typed.replace(/[<>`\s]+/g, " ").trim();
  // Append " job" to a name such as "API", which would otherwise be parsed as a section heading.
  const heading = `### ${name}${readHeading(`### ${name}`)?.name === "" ? "" : " job"}`;
  if (headingLine === undefined)
    return name === "" || fence === undefined
      ? text
      : spliceLines(text, fence.line - 1, 0, [heading, ""]);
  if (name !== "") return spliceLines(text, headingLine, 1, [heading]);
  return spliceLines(text, headingLine, lineAt(text, headingLine + 1) === "" ? 2 : 1);
}

/** Replaces a diagram's text, and strips any code fences that were pasted with it. */
export function setDiagramText(text: string, fence: Fence, typed: string): string {
  return setFenceBody(text, fence, typed.replace(/^[ \t]*(?:`{3,}|~{3,}).*\n?/gm, ""));
}

export function indentOf(line: string): string {
  return /^\s*/.exec(line)?.[0] ?? "";
}

function rewriteStep(
  text: string,
  step: BoardStep,
  rewrite: (statement: string) => string[],
): string {
  let seen = -1;
  const statements = lineAt(text, step.line)
    .split(STATEMENT_END)
    .flatMap((statement) => {
      if (!MESSAGE.test(statement)) return statement;
      seen += 1;
      return seen === step.nth ? rewrite(statement) : statement;
    });
  const line = statements.join(";");
  return spliceLines(text, step.line, 1, line.trim() === "" ? [] : [line]);
}

/** The participant ID for a box: the alias that the diagram already uses, or else the box's name in a form that Mermaid accepts. */
function idOf({ steps }: Diagram, name: string): string {
  const step = steps.findLast(({ from, to }) => from === name || to === name);
  return step?.ids[step.from === name ? 0 : 1] ?? participantId(name);
}

/** Makes a message safe for one Mermaid statement, by escaping or removing separators and comment markers. */
export function oneLine(message: string): string {
  return escapeForMermaid(message).replace(/%{2,}/g, "%").replace(/\s+/g, " ").trim();
}
