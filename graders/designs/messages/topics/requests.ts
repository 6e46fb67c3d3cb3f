import type { BoxKind } from "../../task/capacities.ts";
import { type Message, type Messages, inNotation } from "../../text/message.ts";
import { asSentence, stepText, theRequest } from "../../text/phrases.ts";

export interface Access {
  readonly data: string;
  readonly box: string;
}

const READ_WHERE_WRITTEN = {
  why: "A box has only the data that some step has written to it.",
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
    what: "kata cannot check this request until you have confirmed what each of its steps does.",
  }),
  "starts-inside": (p: { box: string }): Message => ({
    what: `This request starts at ${p.box}.`,
    why: "A user sends this request, so it has to start at the client.",
    hint: "Make the client's call the first step.",
  }),
  "work-on-wrong-kind": (p: { work: string; kind: BoxKind }): Message => ({
    what: `The \`${p.work}\` work has to run on a box of the kind \`${p.kind}\`.`,
    why: "Ordinary servers do not have the hardware for it.",
    hint: "Move this step to such a box.",
  }),
  "store-reached-directly": (p: { from: string; to: string }): Message => ({
    what: `${p.from} accesses ${p.to} directly, with no service in between.`,
    why: "None of your code checks who may read or change what.",
    hint: "Delete this step, and let a service make the call.",
  }),
  "gateway-reaches-store": (p: { from: string; to: string }): Message => ({
    what: `${p.from} accesses ${p.to} directly, with no service in between. Does ${p.from} run your own code?`,
    hint: "If it does, give it the kind `service`. Otherwise, let a service make the call.",
  }),
  "wrong-kind-of-store": (p: Access & { reason: string; kinds: readonly BoxKind[] }): Message => ({
    what: `${p.box} is the wrong kind of store for \`${p.data}\`.`,
    why: asSentence(p.reason),
    hint: p.kinds.includes("search")
      ? "An inverted index lists, for each word, the texts that contain it. Use a box of the kind “search”, such as Elasticsearch."
      : "Keep this data in a kind of store that can answer such a query.",
  }),
  "step-missing": (p: { step: string; workKind?: BoxKind | undefined }): Message => {
    const notation = notationOf(p.step, p.workKind);
    return {
      what: `This request does not ${stepText(p.step)}.`,
      why: "It cannot do its job without that step.",
      action: notation === undefined ? undefined : inNotation(notation),
    };
  },
  "data-not-listed": (p: { data: string; line: number }): Message => ({
    what: `"${p.data}" is not one of the kinds of data that the task lists.`,
    action: inNotation(`See line ${p.line}.`),
  }),
  "step-only-after-failure": (p: { step: string }): Message => ({
    what: `This request must ${stepText(p.step)}, but does so only after a failure.`,
    why: "A request that succeeds skips the step.",
    hint: "Make the step run every time, and not only after a failure.",
  }),
  "step-only-on-miss": (p: { step: string; cache: string; data: string }): Message => ({
    what: `This request must ${stepText(p.step)} every time, but does so only when ${p.cache} does not have the \`${p.data}\` data (a cache miss).`,
    why: "Most requests find their data in the cache, and so they skip the step.",
    hint: "Make the step run after a cache hit as well.",
  }),
  "write-not-durable": (p: Access): Message => ({
    what: `This request writes \`${p.data}\` only to ${p.box}, which is not a database of record: a cache, a search index or a server's memory can lose data.`,
    why: "The task says that this data must never be lost.",
    hint: "Write it to a database or an object store.",
  }),
  "read-never-written": (p: Access & { writer: string; isReplica: boolean }): Message => ({
    what: `This request reads \`${p.data}\` from ${p.box}, but ${theRequest(p.writer)} never writes that data there.`,
    ...READ_WHERE_WRITTEN,
    ...(p.isReplica && {
      hint: `If ${p.box} is a replica, delete it, and raise the number of replicas of its primary instead.`,
    }),
  }),
  "cache-never-filled": (p: Access & { writer: string }): Message => ({
    what: `This request reads \`${p.data}\` from ${p.box}, but ${theRequest(p.writer)} never writes that data there, and no step fetches it from a database after a cache miss.`,
    ...READ_WHERE_WRITTEN,
  }),
  "miss-without-fallback": (p: Access): Message => ({
    what: `When ${p.box} does not have the \`${p.data}\` data (a cache miss), this request has nowhere else to get it.`,
    why: "A cache holds only part of the data.",
    hint: "After this step, read the same data from the store that has all of it. If you already have that step, move it below this step.",
    lesson: "cache",
  }),
  "wrong-order": (p: { first: string; next: string; reason: string }): Message => ({
    what: `This request must ${stepText(p.first)} before it can ${stepText(p.next)}.`,
    why: asSentence(`with the steps as they are, ${p.reason}`),
    hint: `Steps run from the top of the list down, so move the step where you ${stepText(p.first)} above the step where you ${stepText(p.next)}.`,
  }),
  "order-not-awaited": (p: { first: string; next: string; reason: string }): Message => ({
    what: `This request must ${stepText(p.first)} before it can ${stepText(p.next)}, but the second step does not wait for the first to finish.`,
    why: asSentence(p.reason),
    hint: "Wait for the first step to finish, or let the box that finishes the first step start the second.",
  }),
  "needless-wait": (p: { step: string; reason: string }): Message => ({
    what: `The caller has to wait for this request to ${stepText(p.step)}, although that step belongs in the background.`,
    why: asSentence(p.reason),
    hint: "Reply first, and do that work in the background.",
    lesson: "queues",
    action: {
      app: "Give the work to a Worker that reads from a Queue. If the work follows a write, draw the arrow to the Queue from the database, so that no crash can lose the message.",
    },
  }),
  "answer-too-early": (p: { step: string; reason: string }): Message => ({
    what: `This request replies to its caller without waiting to ${stepText(p.step)}.`,
    why: asSentence(p.reason),
    hint: "Reply only after that step has finished.",
  }),
  "known-flaw": (p: { reason: string }): Message => ({ what: asSentence(p.reason) }),
  "requests-undrawn": (p: { requests: readonly string[] }): Message => ({
    what: `For a grade, this design must also handle these requests: ${p.requests.join("; ")}.`,
  }),
} satisfies Messages;
