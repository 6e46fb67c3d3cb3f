import type { Message, Messages } from "../../text/message.ts";
import { listText } from "../../text/phrases.ts";

const quoted = (titles: readonly string[]): string => listText(titles.map((it) => `“${it}”`));

export const CHALLENGES = {
  "challenge-left-out": (p: { labels: readonly string[] }): Message => ({
    what: `kata found no complete drawing of ${quoted(p.labels)}.`,
  }),
  "challenge-not-asked": (): Message => ({
    what: "kata lacked the statements or values to run this test, and did not ask for them. That costs no points.",
  }),
  "challenge-waits-for-requests": (): Message => ({
    what: "kata runs this once your requests work.",
  }),
  "challenge-waits-for-line": (p: { lines: readonly number[] }): Message => ({
    what: `kata runs this once it can read ${p.lines.length === 1 ? "line" : "lines"} ${listText(p.lines.map(String))}.`,
  }),
  "challenge-waits-for-answer": (): Message => ({
    what: "kata runs this once you have answered the open questions.",
  }),
  "challenge-waits-for-challenge": (p: { title: string }): Message => ({
    what: `The result depends on your answer in “${p.title}”.`,
  }),
  "challenge-waits-for-part": (): Message => ({
    what: "kata runs this once your API and tables have what it needs.",
  }),
  "challenge-waits-for-peak": (): Message => ({
    what: "kata runs this once every box carries the ordinary peak.",
  }),
  "challenge-waits-for-incident": (p: { title: string }): Message => ({
    what: `This counts once your design gets through the optional incident “${p.title}”.`,
  }),
  "separate-queues-not-checked": (): Message => ({
    what: "Whether urgent messages have their own queue. Your policy says so, but your steps share a queue.",
    hint: "Draw a second queue, or end the step with `on a separate queue`.",
  }),
  "assumed-logic": (p: { that: string }): Message => ({
    what: `kata assumed that ${p.that}. Say so in an interview.`,
  }),
  "assumed-replicas": (p: { boxes: readonly string[] }): Message => ({
    what: `kata assumed replicas of ${listText(p.boxes)}, since you state no number.`,
  }),
  "challenge-not-passed": (p: { titles: readonly string[] }): Message => ({
    what: `These points belong to ${quoted(p.titles)}, which did not pass.`,
  }),
  "too-much-on-your-word": (p: { titles: readonly string[] }): Message => ({
    what: `kata cannot verify ${quoted(p.titles)}. A pass allows only one challenge on your word.`,
    hint: "Draw the steps that handle them.",
  }),
  "challenge-unknown": (p: { written: string; ids: readonly string[] }): Message => ({
    what: `kata ignores this line, because \`${p.written}\` is not a challenge. The challenges are ${listText(p.ids)}.`,
  }),
  "challenge-note-empty": (p: { start: string }): Message => ({
    what: `kata ignores this line, because no reason follows a colon. Write \`${p.start}: your reason\`.`,
  }),
} satisfies Messages;
