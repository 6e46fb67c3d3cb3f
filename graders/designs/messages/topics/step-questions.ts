import { ATTRIBUTES, type AttributeName } from "../../definition/attributes.ts";
import type { Message, Messages } from "../message.ts";
import { stepText } from "../phrases.ts";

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
  ack: "To acknowledge a message is to say “I have it”, after which it is not sent again. The consumer is the worker that takes messages from the queue.",
};

function asked({ from, to, step }: StepPlace, what: string): Message {
  const arrow = from === to ? `In ${to}` : `${from} → ${to}`;
  return { where: step === undefined ? arrow : `${arrow}, \`${step}\``, what };
}

export const STEP_QUESTIONS = {
  "ask-attribute": (p: AtStep & { attribute: AttributeName }): Message => ({
    ...asked(p.at, ATTRIBUTES[p.attribute].ask),
    hint: TERMS[p.attribute],
  }),
  "ask-task-question": (p: AtStep & { question: string }): Message => asked(p.at, p.question),
  "ask-taken-id": (p: AtStep): Message =>
    asked(p.at, "What does the write itself do if that ID is taken?"),
  "ask-repaired-rows": (p: AtStep): Message => asked(p.at, "Which rows does this job look for?"),
  "ask-retry-after-crash": (p: AtStep & { step: string }): Message =>
    asked(p.at, `The server dies before it can ${stepText(p.step)}. What does the retry do?`),
  "ask-connection-route": (p: AtStep & { box: string; route?: string | undefined }): Message => ({
    ...asked(
      p.at,
      `The recipient is connected to one machine of ${p.box}. How does the message find it?`,
    ),
    why: p.route === undefined ? undefined : `No step routes the connection \`${p.route}\` too.`,
  }),
  "ask-owner": (p: AtStep & { keys: readonly string[] }): Message =>
    asked(
      p.at,
      p.keys.length === 0
        ? "Each machine has its own memory. Which machine gets this?"
        : `Each machine has its own memory, and its work is partitioned by ${p.keys.join(" and ")}. Which machine gets this?`,
    ),
  "ask-api-field": (p: AtStep & { holds: string }): Message =>
    asked(p.at, `Which part of your API holds ${p.holds}?`),
  "ask-column": (p: AtStep & { table: string; holds: string; isUnique: boolean }): Message =>
    asked(
      p.at,
      `Which ${p.isUnique ? "unique column" : "column"} of your ${p.table} holds ${p.holds}?`,
    ),
} satisfies Messages;
