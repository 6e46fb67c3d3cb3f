import type { DesignTask } from "../../task/design-parts.ts";
import type { Edition } from "../../task/editions/edition.ts";
import type { System } from "../../task/system.ts";
import { takeClauses } from "../phrases/take-clauses.ts";
import { parseMessage } from "../drawing/step-label.ts";
import { typedSteps } from "../drawing/typed-steps.ts";
import { isBroker, isClient } from "../edit/box-roles.ts";
import type { Dialect } from "../edit/dialect.ts";
import { type Diagram, findBox, readBoard, type Step } from "../edit/read-board.ts";
import { WRITE_VERBS } from "../phrases/phrase-table.ts";
import { TIMING } from "../phrases/timing-phrases.ts";
import { timingOf } from "./timing.ts";

/** Where a line is typed. */
export interface LinePlace {
  readonly text: string;
  readonly subject: {
    readonly system: System;
    readonly task: DesignTask;
    readonly edition: Edition;
  };
  readonly dialect: Dialect;
  readonly diagram: Diagram;
  /** The step that is edited, or for a new step the number of steps before it. */
  readonly at: Step | number;
  /** The part of a transaction that a phrase without an operation is about. */
  readonly part?: number | undefined;
  /** The attribute that Review asks about at this step. */
  readonly asked?: string | undefined;
}

/** One operation of a step. Free text has no verb, and is all in `data`. */
export interface LinePart {
  readonly verb: string;
  readonly data: string;
  readonly attributes: Map<string, string>;
}

export interface StepLine {
  readonly parts: LinePart[];
  readonly timing: Map<string, string>;
}

/** A slot that the user has yet to fill. */
export const PLACEHOLDER: RegExp = /<(column|name|duration|number|percent)>/;
/** The operations for which no caller waits, so that a line need not say so. */
const NEVER_AWAITED: readonly string[] = ["deliver", "relay", "push"];

/** What the step at a place says. Empty for a new step. */
export function lineOf({ text, subject, dialect, diagram, at: step }: LinePlace): StepLine {
  if (typeof step === "number") return { parts: [], timing: new Map() };
  const [from, to] = [step.from, step.to].map((name) => findBox(readBoard(text), name));
  const written = parseMessage(step.text).parts.map(({ words, pairs = [] }) => ({ words, pairs }));
  const typed =
    from &&
    to &&
    dialect.parse(step.text) &&
    typedSteps({ from, to }, { parts: written, comment: "" }, subject.task);
  const plainVerb = from && isBroker(from) ? "deliver" : to && isClient(to) ? "push" : "call";
  const parts =
    typed?.map(({ operation, name, isBareCall, attributes }) => ({
      verb: step.isReply ? "reply" : (operation ?? plainVerb),
      data: isBareCall ? "" : name,
      attributes: new Map(Object.entries(attributes)),
    })) ??
    written.map(({ words, pairs }) => ({ verb: "", data: words, attributes: new Map(pairs) }));
  const timing = timingOf(diagram, step, dialect);
  if (NEVER_AWAITED.includes(parts[0]?.verb ?? "")) timing.delete("async");
  return { parts, timing };
}

/** A line in phrases. Only the attributes without a phrase are in brackets. */
export function printLine({ parts, timing }: StepLine): string {
  return [parts.map(printPart).join(" + "), ...takeClauses(new Map(timing), TIMING)]
    .filter(Boolean)
    .join(", ");
}

function printPart({ verb, data, attributes }: LinePart): string {
  const left = new Map(attributes);
  const [modeVerb] = [...WRITE_VERBS].find(([, mode]) => mode === left.get("mode")) ?? [];
  const hasModeVerb = verb === "write" && modeVerb !== undefined;
  // "only if absent" states the mode too.
  if (
    hasModeVerb &&
    (modeVerb !== "insert" || left.get("guard") !== "unique" || left.has("column"))
  )
    left.delete("mode");
  const clauses = takeClauses(left).join(", ");
  const brackets = left.size > 0 && `[${[...left].map((pair) => pair.join("=")).join(", ")}]`;
  return [hasModeVerb ? modeVerb : verb, data, clauses, brackets].filter(Boolean).join(" ");
}
