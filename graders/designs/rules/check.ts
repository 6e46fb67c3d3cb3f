import {
  ATTRIBUTES,
  type AttributeName,
  type Choices,
  attributeOf,
  isAttributeName,
} from "../task/attributes.ts";
import type { DesignTask } from "../task/design-parts.ts";
import { type Hop, stepOf } from "../design/design.ts";
import { type Diagnostic, diagnosticKey } from "../text/diagnostic.ts";
import type { StepPlace } from "../messages/topics/step-questions.ts";
import type { Choice } from "../design/choice.ts";

/** One thing that goes wrong in a design, or that the design leaves open. */
export type Fault = Diagnostic & FaultFacts;

/** Where a fault is, and how much it weighs. */
export interface FaultFacts {
  /** Whether it prevents a pass. */
  readonly isGate: boolean;
  /** Whether the design only leaves something open, which kata asks about. */
  readonly isQuestion?: boolean;
  readonly line: number | undefined;
  /** The name of the box that gives way. */
  readonly box?: string;
  /** The attribute that would answer it, for this part of the line's message, with each value in words. */
  readonly asks?: { readonly attribute: string; readonly part: number; readonly choices: Choices };
  /** The answers to a question that is not about an attribute, each with its edits of the sheet. */
  readonly choices?: readonly Choice[];
}

/** Whether kata offers answers to pick from. */
export function isAsked({ asks, choices }: FaultFacts): boolean {
  return asks !== undefined || choices !== undefined;
}

/** One event or question, and what it does to the design. */
export interface Check {
  /** As in `--accept design.peak=96`. */
  readonly id: string;
  readonly label: string;
  /** Its share of the design's points. A check without any is only a gate. */
  readonly weight: number;
  /** The part of the sheet that it is about, if not the design. It can prevent a pass, but costs the design no points. */
  readonly part?: "dataModel" | "api";
  readonly faults: readonly Fault[];
}

/** A fault at a step that prevents a pass. */
export function gate(diagnostic: Diagnostic, { line, to }: Hop): Fault {
  return { ...diagnostic, isGate: true, line, box: to.name };
}

export function placeOf(hop: Hop): StepPlace {
  return {
    from: hop.from.name,
    to: hop.to.name,
    step: hop.verb === "pass" ? undefined : stepOf(hop),
  };
}

/** A question at a step. Its answer is the value of an attribute. */
export function askFor(hop: Hop, attribute: string, question: Diagnostic, choices: Choices): Fault {
  return { ...gate(question, hop), isQuestion: true, asks: { attribute, part: hop.part, choices } };
}

/** A question that prevents a pass until one of its answers is picked. */
export function askWith(question: Diagnostic, line: number, choices: readonly Choice[]): Fault {
  return { ...question, isGate: true, isQuestion: true, line, choices };
}

/** Asks for an attribute, with all of its values or only the given ones. */
export function ask(
  hop: Hop,
  attribute: AttributeName,
  values?: string,
  question: Diagnostic = { rule: "ask-attribute", params: { at: placeOf(hop), attribute } },
): Fault {
  const offered = Object.entries(ATTRIBUTES[attribute].choices).filter(
    ([value]) => values?.split(" ").includes(value) ?? true,
  );
  return askFor(hop, attribute, question, Object.fromEntries(offered));
}

/** Asks for a general attribute, or for the answer to one of the task's own questions. */
export function askAttribute(task: DesignTask, hop: Hop, name: string): Fault {
  if (isAttributeName(name)) return ask(hop, name);
  const { ask: question = "", choices = {} } = attributeOf(task, name) ?? {};
  const params = { at: placeOf(hop), question };
  return askFor(hop, name, { rule: "ask-task-question", params }, choices);
}

/** Each finding once, and each question once for each step. */
export function distinct(faults: readonly Fault[]): Fault[] {
  const keyOf = (fault: Fault): string => `${diagnosticKey(fault)} ${fault.asks && fault.line}`;
  return [...new Map(faults.toReversed().map((it) => [keyOf(it), it])).values()].toReversed();
}
