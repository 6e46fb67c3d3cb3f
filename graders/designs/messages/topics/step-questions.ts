import { ATTRIBUTES, type AttributeName } from "../../task/attributes.ts";
import type { Message, Messages } from "../../text/message.ts";
import { stepText } from "../../text/phrases.ts";

/** The arrow that a question is about. */
export interface StepPlace {
  readonly from: string;
  readonly to: string;
  /** Absent for a plain call. */
  readonly step?: string | undefined;
}

export interface AtStep {
  readonly at: StepPlace;
}

/** A hint must not favor a choice, so these only explain the question's terms. */
const TERMS: Partial<Record<AttributeName, string>> = {
  ack: "To acknowledge a message is to confirm it, so that it is not sent again. A consumer is a worker that takes messages from a queue.",
  copy: "A leader is the region that decides the order of writes. With home regions, each row has its own leader.",
};

function asked({ from, to, step }: StepPlace, what: string): Message {
  const arrow = from === to ? `Inside ${to}` : `${from} → ${to}`;
  return { where: step === undefined ? arrow : `${arrow}, \`${step}\``, what };
}

export const STEP_QUESTIONS = {
  "ask-attribute": (p: AtStep & { attribute: AttributeName }): Message => ({
    ...asked(p.at, ATTRIBUTES[p.attribute].ask),
    hint: TERMS[p.attribute],
  }),
  "ask-task-question": (p: AtStep & { question: string }): Message => asked(p.at, p.question),
  "ask-taken-id": (p: AtStep): Message =>
    asked(
      p.at,
      "The new row's ID may already belong to another row. What does this write do then?",
    ),
  "ask-repaired-rows": (p: AtStep): Message =>
    asked(
      p.at,
      "This background job reads rows and then acts on them. What status must a row have for the job to pick it up?",
    ),
  "ask-retry-after-crash": (p: AtStep & { step: string }): Message =>
    asked(
      p.at,
      `The server crashes after this write, before it can ${stepText(p.step)}. What happens when the request is retried?`,
    ),
  "ask-connection-route": (p: AtStep & { box: string; route?: string | undefined }): Message => ({
    ...asked(
      p.at,
      `The recipient is connected to one machine of ${p.box}. How does the message get to that machine?`,
    ),
    why:
      p.route === undefined
        ? undefined
        : `You route the message by \`${p.route.replace("by:", "")}\`, but no step routes the recipient's connection by that key.`,
  }),
  "ask-owner": (p: AtStep & { keys: readonly string[] }): Message =>
    asked(
      p.at,
      p.keys.length === 0
        ? "This step uses a machine's own memory, which the other machines cannot see. How is the machine chosen for each request?"
        : `This step uses a machine's own memory, which the other machines cannot see. You partition the work by ${p.keys.join(" and ")}. How is the machine chosen for each request?`,
    ),
  "ask-api-field": (p: AtStep & { holds: string }): Message =>
    asked(p.at, `Which field of your API holds ${p.holds}?`),
  "ask-column": (p: AtStep & { table: string; holds: string; isUnique: boolean }): Message =>
    asked(
      p.at,
      `Which ${p.isUnique ? "unique column" : "column"} of your ${p.table} table holds ${p.holds}?`,
    ),
} satisfies Messages;
