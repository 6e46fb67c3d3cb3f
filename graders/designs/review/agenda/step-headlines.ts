import { seconds } from "../../quantity/figures.ts";
import { asSentence } from "../../text/phrases.ts";
import type { Headline, Headlines, Names } from "./headline.ts";

const unfinished = ({ request }: Names, sentence: string): Headline => [
  `A crash leaves ${request} unfinished`,
  sentence,
];
const outOfOrder = (p: { reason: string }, { request }: Names): Headline => [
  `${request} acts too soon`,
  asSentence(p.reason),
];
const neverArrives = (sentence: string): Headline => ["A message never arrives", sentence];
const idle = (p: { box: string }, { request }: Names): Headline => [
  `Nothing reaches ${p.box}`,
  `${request} relies on ${p.box}, but sends nothing there.`,
];
const direct = (p: { from: string; to: string }): Headline => [
  `Anybody can reach ${p.to}`,
  `None of your code checks the reads and writes of ${p.from}.`,
];

/** For the findings about steps: whether they work, race, repeat, or survive a crash. */
export const STEP_HEADLINES: Headlines = {
  "starts-inside": (p, n) => [`No user can start ${n.request}`, `It begins at ${p.box}.`],
  "work-on-wrong-kind": (_, n) => [`${n.to} cannot do this work`, "That takes other hardware."],
  "store-reached-directly": direct,
  "gateway-reaches-store": direct,
  "wrong-kind-of-store": (p) => [`This data does not suit ${p.box}`, asSentence(p.reason)],
  "step-missing": (_, n) => [`${n.request} stops short`, "It leaves a part of its job undone."],
  "data-not-listed": (p) => [`kata does not know “${p.data}”`, "The task has no such data."],
  "step-only-after-failure": (_, n) => [
    `${n.request} skips a step`,
    "A step that it always needs runs only after a failure.",
  ],
  "step-only-on-miss": (p, n) => [
    `${n.request} skips a step`,
    `A step that it always needs runs only on a miss in ${p.cache}.`,
  ],
  "write-not-durable": (p) => [
    `A restart of ${p.box} loses data`,
    "The only copy of something that must never be lost is there.",
  ],
  "cache-never-filled": (p) => [`Nothing fills ${p.box}`, "No step writes what is read there."],
  "cache-not-filled": (p) => [`Nothing fills ${p.box}`, "Every read there misses."],
  "read-never-written": (p, n) => [
    `${n.request} finds nothing`,
    `Nothing writes what it reads from ${p.box}.`,
  ],
  "miss-without-fallback": (p, n) => [
    `A miss breaks ${n.request}`,
    `Only a part of the data is in ${p.box}.`,
  ],
  "wrong-order": outOfOrder,
  "order-not-awaited": outOfOrder,
  "needless-wait": (p, n) => [`${n.request} keeps its caller waiting`, asSentence(p.reason)],
  "answer-too-early": (p, n) => [`${n.request} answers too soon`, asSentence(p.reason)],
  "device-never-told": (p) =>
    neverArrives(`The devices wait at ${p.box}, and it never gets there.`),
  "message-to-any-machine": (p) =>
    neverArrives(`It goes to a machine of ${p.box} that the recipient is not connected to.`),
  "message-misses-subscribers": (p) =>
    neverArrives(`It goes to a machine of ${p.box} that knows no subscribers.`),
  "connection-not-recorded": (p) =>
    neverArrives(`The sender cannot tell which machine of ${p.box} has the recipient.`),
  "message-to-all-machines": (p) => [
    `Messages flood ${p.box}`,
    "Each machine gets every message, however many machines there are.",
  ],
  "id-collision": () => ["Two rows get the same ID", "The second row overwrites the first."],
  "id-too-long": (p) => [
    "The ID does not fit its key",
    `It has ${p.bits} bits, and the key holds ${p.keyBits}.`,
  ],
  "hot-partition": (p) => [
    `One partition of ${p.queue} falls behind`,
    `It gets more than one machine of ${p.consumer} can process.`,
  ],
  "known-flaw": (p, n) => [`${n.request} breaks a promise`, asSentence(p.reason)],
  "step-too-late": (p, n) => [
    `${n.request} takes effect too late`,
    `It can take ${seconds(p.delaySeconds)}, and the task allows ${seconds(p.limitSeconds)}.`,
  ],
  "source-too-slow": (p) => [
    `Old data comes from ${p.box}`,
    `It can be ${seconds(p.everySeconds)} old, and the task allows ${seconds(p.limitSeconds)}.`,
  ],
  "timeout-too-short": (p) => [
    `Calls from ${p.from} time out`,
    `They give up on ${p.box} even when nothing is wrong.`,
  ],
  "lifetime-too-short": (p) => [`Copies in ${p.box} expire too soon`, "Too many reads miss."],
  "stale-cache": (p) => [
    `Old data comes from ${p.box}`,
    `The copy outlives a change by more than the ${seconds(p.limitSeconds)} allowed.`,
  ],
  "stale-client": (p) => [
    "Devices keep an old answer",
    `Their copy outlives a change by more than the ${seconds(p.limitSeconds)} allowed.`,
  ],
  "leaked-answer": (p) => [
    "One user sees another's data",
    `A private answer is cached in ${p.box}, and handed to somebody else.`,
  ],
  "endless-claim": (p) => ["What is taken never comes back", asSentence(p.reason)],
  "data-without-owner": (p) => [`The machines of ${p.box} disagree`, asSentence(p.reason)],
  "sent-before-stored": (p) => [
    "A message announces data that is missing",
    `The message reaches ${p.queue}, and then the write to ${p.box} fails.`,
  ],
  "files-in-database": (p) => [`Files swamp ${p.box}`, "Each replica keeps them on costly disks."],
  "rows-in-object-store": (p) => [`Small rows swamp ${p.box}`, "Each call is slow, and is billed."],
  "rows-in-warehouse": (p) => [`Single rows swamp ${p.box}`, "Users wait for each small insert."],
  "lost-update": (p, n) => [
    "Two requests both win",
    p.guard === "check"
      ? `Both pass the check in ${n.from} before either one writes.`
      : `Two requests change the same row of ${n.to} at once, and both succeed.`,
  ],
  "several-owners": (p) => [
    "Two requests both win",
    `Two machines of ${p.box} change the same row at once.`,
  ],
  "written-twice": (_, n) => [
    `${n.request} happens twice`,
    `A reply is lost, and to ${n.to} the retry looks like a new request.`,
  ],
  "called-twice": (p) => [
    `One call reaches ${p.box} twice`,
    `A reply is lost, and the retry looks like a new request.`,
  ],
  "dual-write": (p, n) =>
    unfinished(
      n,
      n.to === p.box
        ? `After the write to ${p.box}, nobody knows that work is left.`
        : `The write reaches ${p.box}, but its message never reaches ${n.to}.`,
    ),
  "answer-before-disk": (_, n) => unfinished(n, "The caller hears “done”, but nothing is on disk."),
  "message-not-kept": (p, n) => unfinished(n, `The message in ${p.box} is gone for good.`),
  "acknowledged-too-early": (p, n) =>
    unfinished(n, `After a crash in ${p.box}, the message never comes again.`),
  "send-not-confirmed": (p, n) =>
    unfinished(n, `A message from ${p.from} to ${p.to} is lost, and nobody notices.`),
  "hand-off-not-awaited": (p, n) =>
    unfinished(n, `A message from ${p.from} to ${p.to} is lost, and nobody notices.`),
  "done-too-early": (_, n) => unfinished(n, "The row says “done”, but the work never happened."),
  "duplicate-marked-too-early": (_, n) =>
    unfinished(n, "The retry is dropped as a duplicate of work that never happened."),
  "job-done-too-early": (p, n) =>
    unfinished(n, `After a crash in ${p.box}, the next run skips the row.`),
  "webhook-answered-too-early": (p, n) =>
    unfinished(n, `${p.provider} hears “done”, and never calls again.`),
  "follow-up-after-ack": (p, n) =>
    unfinished(n, `After a crash in ${p.box}, nothing shows what is next.`),
  "queue-not-fed": idle,
  "relay-not-fed": idle,
  "worker-not-fed": idle,
  "wrong-answer": (p) => ["Your answer does not hold", asSentence(p.consequence)],
  "answer-lacks-support": (p) => [
    "Your board contradicts your answer",
    `Nothing here does what you answered: “${asSentence(p.choice ?? p.answer)}”`,
  ],
};
