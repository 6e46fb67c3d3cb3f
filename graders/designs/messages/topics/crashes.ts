import { type Message, type Messages, CHANGE_ANSWER } from "../../text/message.ts";
import { capitalized, stepText, theRequest } from "../../text/phrases.ts";

/** A step of a request that a crash can prevent. */
export interface LostStep {
  readonly request: string;
  readonly step: string;
}

function afterCrash({ step }: LostStep): string {
  return `If a server crashes at that point, nothing will ever ${stepText(step)}.`;
}

export const CRASHES = {
  "dual-write": (p: LostStep & { box: string }): Message => ({
    what: `If the server crashes right after ${theRequest(p.request)} has written to ${p.box}, nothing will ever ${stepText(p.step)}.`,
    why: "These are two separate steps, and nothing makes sure that the second follows the first.",
    hint: "Have the database publish every stored change to a queue (a change stream, or an outbox). A worker then reads that queue and does the second step, even after a crash.",
    lesson: "outbox",
  }),
  "repair-job-misses-rows": (p: { line: number }): Message => ({
    what: "Your background job does not catch this, because it looks for rows with a different status.",
    action: { terminal: `That job reads in line ${p.line}.` },
  }),
  "answer-before-disk": (p: LostStep): Message => ({
    what: `${capitalized(theRequest(p.request))} replies to its caller before anything is stored on disk.`,
    why: afterCrash(p),
    hint: "Reply only after a database or a queue has stored the request.",
    lesson: "safeWrites",
  }),
  "message-not-kept": (p: LostStep & { box: string }): Message => ({
    what: `${capitalized(theRequest(p.request))} sends a message through ${p.box}, which does not store messages.`,
    why: afterCrash(p),
    hint: "Use a queue, which stores each message until its consumer confirms that the work is done.",
    lesson: "acknowledgments",
  }),
  "acknowledged-too-early": (p: LostStep & { box: string }): Message => ({
    what: `In ${theRequest(p.request)}, ${p.box} acknowledges a message from the queue before it has processed that message.`,
    why: afterCrash(p),
    hint: "A queue never delivers an acknowledged message again, so acknowledge it only after the work is done.",
    lesson: "acknowledgments",
    action: CHANGE_ANSWER,
  }),
  "send-not-confirmed": (p: LostStep & { from: string; to: string }): Message => ({
    what: `In ${theRequest(p.request)}, ${p.from} sends a message and does not wait until ${p.to} has stored it.`,
    why: afterCrash(p),
    hint: "Have the sender wait until the queue confirms that it has stored the message.",
    lesson: "acknowledgments",
    action: CHANGE_ANSWER,
  }),
  "hand-off-not-awaited": (p: LostStep & { from: string; to: string }): Message => ({
    what: `In ${theRequest(p.request)}, ${p.from} calls ${p.to} without waiting, so nobody notices if the call is lost.`,
    why: afterCrash(p),
    hint: "Wait for the result, or put the work on a queue.",
    lesson: "queues",
  }),
  "done-too-early": (p: LostStep & { data: string }): Message => ({
    what: `${capitalized(theRequest(p.request))} marks its row of \`${p.data}\` as done before the work is finished.`,
    why: `If it then fails to ${stepText(p.step)}, the row still says that it is done, so nobody tries again.`,
    hint: "Keep the row marked as pending until that step has succeeded.",
    lesson: "atomicity",
    action: CHANGE_ANSWER,
  }),
  "duplicate-marked-too-early": (p: LostStep & { data: string }): Message => ({
    what: `${capitalized(theRequest(p.request))} records itself as handled in \`${p.data}\` before it does the work.`,
    why: `If the server crashes in between, the retry is dropped as a duplicate, and nothing will ever ${stepText(p.step)}.`,
    hint: "Write that record in the same transaction as the work, or mark it as pending until the work is done.",
    lesson: "retries",
    action: CHANGE_ANSWER,
  }),
} satisfies Messages;
