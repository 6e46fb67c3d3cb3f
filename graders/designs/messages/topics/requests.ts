import type { BoxKind } from "../../definition/capacities.ts";
import { type Message, type Messages, inNotation } from "../message.ts";
import { asSentence, stepText } from "../phrases.ts";

export interface Access {
  readonly data: string;
  readonly box: string;
}

const READ_WHERE_WRITTEN = {
  why: "Data can be read only where it was written.",
  hint: "Add that write to the other request, or read from the box that has the data.",
} as const;

/** How to write a step that takes more than a verb and a name. */
function notationOf(step: string, workKind: BoxKind | undefined): string | undefined {
  if (step.startsWith("work "))
    return `Write \`${step}\` in a message to a ${workKind ?? "worker or service"} box.`;
  if (step === "hold")
    return "Write `hold` on the client's call, or put a poll into `loop every 30 s`.";
  return step === "call provider" ? "The provider is a box of the kind `external`." : undefined;
}

/** A `reason` is a clause from the task's definition. */
export const REQUESTS = {
  "no-steps": (): Message => ({ what: "This request has no steps yet." }),
  "steps-unconfirmed": (): Message => ({
    what: "This request counts once its steps are confirmed.",
  }),
  "starts-inside": (p: { box: string }): Message => ({
    what: `This request starts at ${p.box}.`,
    why: "A request starts at its client.",
    hint: "Begin with the client's call.",
  }),
  "work-on-wrong-kind": (p: { work: string; kind: BoxKind }): Message => ({
    what: `The work \`${p.work}\` needs a box of the kind \`${p.kind}\`.`,
    why: "Other machines cannot do it.",
    hint: "Move this step to such a box.",
  }),
  "store-reached-directly": (p: { from: string; to: string }): Message => ({
    what: `${p.from} reaches into ${p.to}, with no service in between.`,
    why: "None of your code checks who may read or change what.",
    hint: "Delete this step, and let a service make the call.",
  }),
  "gateway-reaches-store": (p: { from: string; to: string }): Message => ({
    what: `${p.from} reaches into ${p.to}, with no service in between. Does it run your own code?`,
    hint: "If it does, give it the kind `service`. Otherwise, let a service make the call.",
  }),
  "wrong-kind-of-store": (p: Access & { reason: string; kinds: readonly BoxKind[] }): Message => ({
    what: `${p.box} cannot serve ${p.data}.`,
    why: asSentence(p.reason),
    hint: p.kinds.includes("search")
      ? "An inverted index lists, for each word, the texts that contain it. A search index keeps one."
      : "Keep this data in a kind of store that can answer such a query.",
  }),
  "step-missing": (p: { step: string; workKind?: BoxKind | undefined }): Message => {
    const notation = notationOf(p.step, p.workKind);
    return {
      what: `This request does not ${stepText(p.step)}.`,
      why: "Its task cannot be done without that step.",
      action: notation === undefined ? undefined : inNotation(notation),
    };
  },
  "data-not-listed": (p: { data: string; line: number }): Message => ({
    what: `"${p.data}" is none of the listed data.`,
    action: inNotation(`See line ${p.line}.`),
  }),
  "step-only-after-failure": (p: { step: string }): Message => ({
    what: `This request must ${stepText(p.step)}, but does so only after a failure.`,
    why: "A request that succeeds skips the step.",
    hint: "Move the step out of the block for failures.",
  }),
  "step-only-on-miss": (p: { step: string; cache: string; data: string }): Message => ({
    what: `This request must ${stepText(p.step)} every time, but does so only when ${p.cache} misses ${p.data}.`,
    why: "Most requests hit the cache, and skip the step.",
    hint: "Take the step on a hit as well.",
  }),
  "write-not-durable": (p: Access): Message => ({
    what: `This request writes ${p.data} only to ${p.box}, which can lose them.`,
    why: "They would be gone after a restart.",
    hint: "Write them to a database or an object store.",
  }),
  "read-never-written": (p: Access & { writer: string; isReplica: boolean }): Message => ({
    what: `This request reads ${p.data} from ${p.box}, where \`${p.writer}\` never puts them.`,
    ...READ_WHERE_WRITTEN,
    ...(p.isReplica && {
      hint: `If ${p.box} is a replica, count it under the copies of its primary instead.`,
    }),
  }),
  "cache-never-filled": (p: Access & { writer: string }): Message => ({
    what: `This request reads ${p.data} from ${p.box}, where \`${p.writer}\` never puts them, and a miss reads them from no store.`,
    ...READ_WHERE_WRITTEN,
  }),
  "miss-without-fallback": (p: Access): Message => ({
    what: `A miss of ${p.data} in ${p.box} has nowhere to go.`,
    why: "A cache holds only part of the data.",
    hint: "The same read must follow, from the store that has all of it. If that step is there already, move it below this step.",
    lesson: "cache",
  }),
  "wrong-order": (p: { first: string; next: string; reason: string }): Message => ({
    what: `This request must ${stepText(p.first)} before it can ${stepText(p.next)}.`,
    why: asSentence(p.reason),
    hint: "Steps run from the top of the list down, so this step belongs below the other one.",
  }),
  "order-not-awaited": (p: { first: string; next: string; reason: string }): Message => ({
    what: `This request must ${stepText(p.first)} before it can ${stepText(p.next)}, and nothing waits for that.`,
    why: asSentence(p.reason),
    hint: "Wait for the first step to finish, or take the second step where the first has finished.",
  }),
  "needless-wait": (p: { step: string; reason: string }): Message => ({
    what: `The caller waits for this request to ${stepText(p.step)}.`,
    why: asSentence(p.reason),
    hint: "Hand that work off without waiting.",
    lesson: "queues",
    action: {
      app: "Leave it to a Worker behind a Queue. If it follows a write, draw the arrow to that Queue from the database, so that no crash can lose it.",
    },
  }),
  "answer-too-early": (p: { step: string; reason: string }): Message => ({
    what: `This request answers without waiting to ${stepText(p.step)}.`,
    why: asSentence(p.reason),
    hint: "Answer only once that step has finished.",
  }),
  "known-flaw": (p: { reason: string }): Message => ({ what: asSentence(p.reason) }),
} satisfies Messages;
