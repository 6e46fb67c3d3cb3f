import type { Message, Messages } from "../../text/message.ts";
import { asSentence } from "../../text/phrases.ts";

function tickOne(lastLetter: string): Message["action"] {
  return { terminal: `Tick one of a to ${lastLetter}.`, app: "Pick your answer under Questions." };
}

/** `choice` is the text of the answer, which a report of an earlier release lacks. */
export interface Answered {
  readonly answer: string;
  readonly choice?: string | undefined;
}

function youAnswered({ answer, choice }: Answered): string {
  return choice === undefined
    ? `You answered \`${answer}\`.`
    : `You answered: “${asSentence(choice)}”`;
}

/** About the task's own questions. `consequence`, `lacks` and `show` are clauses from its definition. */
export const ANSWERS = {
  "not-answered": (p: { lastLetter: string }): Message => ({
    what: "You have not answered this question yet.",
    action: tickOne(p.lastLetter),
  }),
  "several-answers": (p: { letters: readonly string[]; lastLetter: string }): Message => ({
    what: `You have ticked answers ${p.letters.join(" and ")}, but you must choose only one.`,
    action: tickOne(p.lastLetter),
  }),
  "wrong-answer": (p: Answered & { consequence: string; isAtStep: boolean }): Message => ({
    what: `${youAnswered(p)} The problem: ${p.consequence}.`,
    action: { app: p.isAtStep ? "To change your answer, click it under the step." : undefined },
  }),
  "answer-lacks-support": (p: Answered & { lacks: string }): Message => ({
    what: `${youAnswered(p)} That can work, but your design lacks ${p.lacks}.`,
    why: "An answer counts only if your design has what the answer relies on.",
    action: { app: "To add a step, pick its request above the board, and press “Add steps”." },
  }),
  "answer-not-shown": (p: Answered & { lacks: string; show: string }): Message => ({
    what: `${youAnswered(p)} That can work, but where is ${p.lacks}? ${asSentence(p.show)}`,
  }),
} satisfies Messages;
