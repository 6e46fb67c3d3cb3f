import { type Message, type Messages, CHANGE_ANSWER } from "../message.ts";
import { stepText } from "../phrases.ts";

/** A step of a request that a crash can prevent. */
export interface LostStep {
  readonly request: string;
  readonly step: string;
}

function afterCrash({ step }: LostStep): string {
  return `After a crash, nothing will ${stepText(step)}.`;
}

export const CRASHES = {
  "dual-write": (p: LostStep & { box: string }): Message => ({
    what: `\`${p.request}\` can die after its write to ${p.box}, and then nothing will ${stepText(p.step)}.`,
    why: "Writing and passing it on are two steps, and a server can die between them.",
    hint: "Let the database feed a queue instead: it reports each write from its own log (a change stream), so none is lost. A worker then takes this step.",
    lesson: "outbox",
  }),
  "repair-job-misses-rows": (p: { line: number }): Message => ({
    what: "Your repair job looks for other rows.",
    action: { terminal: `That job reads in line ${p.line}.` },
  }),
  "answer-before-disk": (p: LostStep): Message => ({
    what: `\`${p.request}\` answers before anything is on disk.`,
    why: afterCrash(p),
    hint: "Answer only once a database or a queue has stored the request.",
    lesson: "safeWrites",
  }),
  "message-not-kept": (p: LostStep & { box: string }): Message => ({
    what: `In \`${p.request}\`, ${p.box} keeps nothing.`,
    why: afterCrash(p),
    hint: "Use a queue, which stores each message until it is acknowledged.",
    lesson: "acknowledgments",
  }),
  "acknowledged-too-early": (p: LostStep & { box: string }): Message => ({
    what: `In \`${p.request}\`, ${p.box} acknowledges its message first.`,
    why: afterCrash(p),
    hint: "A message that is acknowledged is not sent again, so acknowledge it only after the work.",
    lesson: "acknowledgments",
    action: CHANGE_ANSWER,
  }),
  "send-not-confirmed": (p: LostStep & { from: string; to: string }): Message => ({
    what: `In \`${p.request}\`, ${p.from} does not wait until ${p.to} has the message.`,
    why: afterCrash(p),
    hint: "Go on only once the message is stored.",
    lesson: "acknowledgments",
    action: CHANGE_ANSWER,
  }),
  "hand-off-not-awaited": (p: LostStep & { from: string; to: string }): Message => ({
    what: `In \`${p.request}\`, ${p.from} hands off to ${p.to}, and nobody waits for the result.`,
    why: afterCrash(p),
    hint: "Wait for the result, or hand the work off through a queue.",
    lesson: "queues",
  }),
  "done-too-early": (p: LostStep & { data: string }): Message => ({
    what: `\`${p.request}\` marks its ${p.data} as done too early.`,
    why: `If it then fails to ${stepText(p.step)}, they stay done.`,
    hint: "Leave the row unfinished until that step has succeeded.",
    lesson: "atomicity",
    action: CHANGE_ANSWER,
  }),
  "duplicate-marked-too-early": (p: LostStep & { data: string }): Message => ({
    what: `\`${p.request}\` writes ${p.data} first.`,
    why: `After a crash the retry is dropped, and nothing will ${stepText(p.step)}.`,
    hint: "Write that record in the same transaction as the work, or mark it as unfinished.",
    lesson: "retries",
    action: CHANGE_ANSWER,
  }),
} satisfies Messages;
