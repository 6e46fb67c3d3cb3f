import { ATTRIBUTES, type AttributeName, type Choices } from "../definition/attributes.ts";
import { type Hop, stepOf } from "../graph/design.ts";

/** One thing that goes wrong. */
export interface Fault {
  readonly text: string;
  /** Whether it prevents a pass. */
  readonly isGate: boolean;
  /** Whether the design is only silent on something, and the text asks for it. */
  readonly isQuestion?: boolean;
  readonly line: number | undefined;
  /** The name of the box that gives way. */
  readonly box?: string;
  /** The attribute that would answer it, for this part of the line's message, with each value in words. */
  readonly asks?: { readonly attribute: string; readonly part: number; readonly choices: Choices };
}

/** One event or question, and what it does to the design. */
export interface Check {
  /** As in `--accept design.peak=96`. */
  readonly id: string;
  readonly label: string;
  /** Its share of the design's points. A check without any is only a gate. */
  readonly weight: number;
  readonly faults: readonly Fault[];
}

/** A box that is twice over its limit fails a gate. Less than that may be the fault of rough capacities. */
export const GATE_FACTOR = 2;

export function gate(text: string, { line, to }: Hop): Fault {
  return { text, isGate: true, line, box: to.name };
}

/** A question at a step. Its answer is the value of an attribute. */
export function askFor(hop: Hop, attribute: string, question: string, choices: Choices): Fault {
  const { from, to, verb, part } = hop;
  const place = from === to ? `In ${to.name}` : `${from.name} → ${to.name}`;
  const text = `${place}${verb === "pass" ? "" : `, \`${stepOf(hop)}\``}: ${question}`;
  return { ...gate(text, hop), isQuestion: true, asks: { attribute, part, choices } };
}

/** The usual question for an attribute, with all of its values or only these. */
export function ask(hop: Hop, attribute: AttributeName, values?: string, question?: string): Fault {
  const { ask: usual, choices } = ATTRIBUTES[attribute];
  const offered = Object.entries(choices).filter(
    ([value]) => values?.split(" ").includes(value) ?? true,
  );
  return askFor(hop, attribute, question ?? usual, Object.fromEntries(offered));
}

/** Each text once, and each question once for each step. */
export function distinct(faults: readonly Fault[]): Fault[] {
  return [
    ...new Map(
      faults.toReversed().map((fault) => [`${fault.text} ${fault.asks && fault.line}`, fault]),
    ).values(),
  ].toReversed();
}

/** `write tweets`, `call the provider` */
export function stepText(step: string): string {
  const texts: Readonly<Record<string, string>> = {
    "call provider": "call the provider",
    "visit provider": "send the client to the provider",
    hold: "hold a connection open",
    push: "push to a client",
    send: "send to a queue",
  };
  return texts[step] ?? step.replace(/^work (.*)/, "do the work `$1`");
}
