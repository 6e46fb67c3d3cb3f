import type { Message, Messages } from "../message.ts";
import { asSentence } from "../phrases.ts";

function tickOne(lastLetter: string): Message["action"] {
  return { terminal: `Tick one of a to ${lastLetter}.`, app: "Pick your answer under Questions." };
}

/** About the task's own questions. `consequence`, `lacks` and `show` are clauses from its definition. */
export const ANSWERS = {
  "not-answered": (p: { lastLetter: string }): Message => ({
    what: "This question has no answer yet.",

    action: tickOne(p.lastLetter),
  }),
  "several-answers": (p: { letters: readonly string[]; lastLetter: string }): Message => ({
    what: `Answers ${p.letters.join(" and ")} are ticked, which chooses none.`,
    action: tickOne(p.lastLetter),
  }),
  "wrong-answer": (p: { answer: string; consequence: string; isAtStep: boolean }): Message => ({
    what: `With your answer (\`${p.answer}\`), ${p.consequence}.`,
    action: { app: p.isAtStep ? "To change your answer, click it under the step." : undefined },
  }),
  "answer-lacks-support": (p: { answer: string; lacks: string }): Message => ({
    what: `Your answer (\`${p.answer}\`) can work, but your design lacks ${p.lacks}.`,
    why: "An answer counts only if the design can do what it says.",
    action: { app: "To add a step, pick its request above the board, and press “Add steps”." },
  }),
  "answer-not-shown": (p: { answer: string; lacks: string; show: string }): Message => ({
    what: `Your answer (\`${p.answer}\`) can work, but where is ${p.lacks}? ${asSentence(p.show)}`,
  }),
} satisfies Messages;
