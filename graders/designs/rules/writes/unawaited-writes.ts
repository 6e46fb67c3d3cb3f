import type { Route } from "../../calculate/blueprint.ts";
import { isAlternative } from "../../model/branches.ts";
import {
  chainOf,
  type Step,
  isDurableWrite,
  isParallel,
  precedesReply,
} from "../../model/design.ts";
import { commitTogether } from "../../model/retry-keys.ts";
import { hasFact } from "../../problem/products.ts";
import { CHANGE_ANSWER, type Message } from "../../text/message.ts";
import { capitalized, theRequest } from "../../text/phrases.ts";
import { ask } from "../ask.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage } from "../rule.ts";
import { type ReportedStep, reportedStep, lostWorkPhrase } from "../steps/reported-step.ts";
import { replayedDelivery } from "./replayed-logs.ts";
import { crashHeadline } from "../headline.ts";
import { boxSubject } from "../../text/box-subject.ts";

/** A step of a request that a crash can prevent. */
export interface LostStep extends ReportedStep {
  readonly request: string;
}

function afterCrash(lost: LostStep): string {
  return `If a server crashes at that point, nothing will ever ${lostWorkPhrase(lost)}.`;
}

export const UNAWAITED_WRITE_MESSAGES = {
  "answer-before-disk": defineMessage({
    skill: "queues",
    word: (p: LostStep): Message => ({
      what: `${capitalized(theRequest(p.request))} replies to its caller before anything is stored on disk.`,
      why: afterCrash(p),
      hint: "Reply only after a database or a queue has stored the request. A transaction stores nothing until its `COMMIT`.",
      lesson: "safeWrites",
    }),
    headline: (_, step) => crashHeadline(step, "The caller hears “done”, but nothing is on disk."),
    examples: [{ request: "post", step: "write feeds" }],
  }),
  "message-not-kept": defineMessage({
    skill: "queues",
    word: (p: LostStep & { box: string }): Message => ({
      what: `${capitalized(theRequest(p.request))} sends a message through ${p.box}, which does not store messages.`,
      why: afterCrash(p),
      hint: "Use a queue, which stores each message until its consumer confirms that the work is done.",
      lesson: "acknowledgments",
    }),
    headline: (p, step) => crashHeadline(step, `The message in ${p.box} is lost permanently.`),
    examples: [{ request: "post", step: "write feeds", box: "Bus" }],
  }),
  "acknowledged-too-early": defineMessage({
    skill: "queues",
    word: (p: LostStep & { box: string }): Message => ({
      what: `In ${theRequest(p.request)}, ${boxSubject(p.box, "the")} acknowledges a message from the queue before it has processed that message.`,
      why: afterCrash(p),
      knownAs: "at-most-once delivery",
      hint: "A queue never delivers an acknowledged message again, so acknowledge it only after the work is done.",
      lesson: "acknowledgments",
      action: CHANGE_ANSWER,
    }),
    headline: (p, step) =>
      crashHeadline(step, `After a crash in ${p.box}, the message never comes again.`),
    examples: [{ request: "post", step: "write feeds", box: "Worker" }],
  }),
  "send-not-confirmed": defineMessage({
    skill: "queues",
    word: (p: LostStep & { from: string; to: string }): Message => ({
      what: `In ${theRequest(p.request)}, ${boxSubject(p.from, "the")} sends a message and does not wait until ${boxSubject(p.to, "the")} has stored it.`,
      why: afterCrash(p),
      hint: "Have the sender wait until the queue confirms that it has stored the message.",
      lesson: "acknowledgments",
      action: CHANGE_ANSWER,
    }),
    headline: (p, step) =>
      crashHeadline(step, `A message from ${p.from} to ${p.to} is lost, and nobody notices.`),
    examples: [{ request: "post", step: "write feeds", from: "API", to: "Kafka" }],
  }),
  "hand-off-not-awaited": defineMessage({
    skill: "queues",
    word: (p: LostStep & { from: string; to: string }): Message => ({
      what: `In ${theRequest(p.request)}, ${boxSubject(p.from, "the")} calls ${p.to} without waiting, so nobody notices if the call is lost.`,
      why: afterCrash(p),
      hint: "Wait for the result, or put the work on a queue.",
      lesson: "queues",
    }),
    headline: (p, step) =>
      crashHeadline(step, `A message from ${p.from} to ${p.to} is lost, and nobody notices.`),
    examples: [{ request: "post", step: "write feeds", from: "API", to: "Worker" }],
  }),
};

/**
 * Finds the links on the way to an effect where a crash can lose it: an unconfirmed asynchronous call, a
 * pub/sub bus, or an early acknowledgment. Returns the first failure, or else all questions.
 * @param chain the effect and the steps that lead to it, nearest first
 */
export function weakLinks(chain: readonly Step[], { request = "", steps }: Route): Finding[] {
  const [effect] = chain;
  if (effect === undefined) return [];
  const lost = { request, ...reportedStep(effect) };
  const replayed = replayedDelivery(effect, steps);
  const findings = chain.flatMap((step, at): Finding | [] => {
    if (replayed !== undefined && at < chain.indexOf(replayed)) return [];
    if (step.verb !== "deliver" || step.from.capacity.role !== "broker")
      return unconfirmedSend(step, lost) ?? [];
    const timing = ackTiming(step, chain[at - 1] ?? effect, effect, steps);
    if (timing === "before")
      return gate({ rule: "acknowledged-too-early", params: { ...lost, box: step.to.name } }, step);
    return timing === "after" ? [] : ask(step, "ack", "before after");
  });
  const failure = findings.find(({ isQuestion }) => isQuestion !== true);
  return failure === undefined ? findings : [failure];
}

/** Whether a consumer acknowledges `before` or `after` the work that leads to the effect, as stated or drawn. */
function ackTiming(
  delivery: Step,
  work: Step,
  effect: Step,
  steps: readonly Step[],
): string | undefined {
  const isUnconditional = (ack: Step): boolean =>
    ack.lanes.length === 0 && (ack.isOptional !== true || effect.isOptional === true);
  const followsEffect = (ack: Step): boolean =>
    steps.indexOf(ack) > steps.indexOf(effect) &&
    !isParallel(ack, effect) &&
    !isAlternative(ack, effect);
  // Ignore an early acknowledgment inside a branch, since it may be for a message that needs no work.
  const drawn = steps
    .filter((it) => it.verb === "ack" && it.parent === delivery && it.branch !== "rare")
    .find((it) => isUnconditional(it) || followsEffect(it));
  if (drawn === undefined || delivery.attributes.ack === "before") return delivery.attributes.ack;
  return steps.indexOf(drawn) < steps.indexOf(work) ? "before" : "after";
}

/** The finding on a message or call that can be lost without its sender noticing, if any. */
function unconfirmedSend(step: Step, lost: LostStep): Finding | undefined {
  const { from, to, verb, attributes } = step;
  if (verb === "send" && !isDurableWrite(step))
    return gate({ rule: "message-not-kept", params: { ...lost, box: to.name } }, step);
  const params = { ...lost, from: from.name, to: to.name };
  if (attributes.ack === "none") return gate({ rule: "send-not-confirmed", params }, step);
  const isFromStore = ["store", "broker"].includes(from.capacity.role);
  const isRetried = isFromStore || hasFact(from, "workflowEngine") || step.outboxOf !== undefined;
  if (!step.isHandOff || attributes.ack === "stored" || isRetried) return undefined;
  if (verb === "send") return ask(step, "ack", "none stored");
  return gate({ rule: "hand-off-not-awaited", params }, step);
}

/** Checks that an effect with no earlier durable write is done, or durably queued, before the response. */
export function unawaitedWrite(effect: Step, route: Route): Finding[] {
  const chain = chainOf(effect);
  const kept =
    chain.findLast((step) => isDurableWrite(step) || hasFact(step.to, "workflowEngine")) ?? effect;
  const root = chain.at(-1);
  if (precedesReply(kept) || route.task?.isInternal === true || root?.isBeforeReply !== true)
    return weakLinks(chain, route);
  return [
    gate(
      {
        rule: "answer-before-disk",
        params: { request: route.request ?? "", ...reportedStep(effect) },
      },
      kept,
    ),
  ];
}

/** Finds a reply in the middle of the transaction of `first`. A crash then rolls back what the caller was told is stored. */
export function replyBeforeCommit(first: Step, effect: Step, route: Route): Finding | undefined {
  if (!first.isBeforeReply || route.task?.isInternal === true) return undefined;
  const writes = route.steps.filter((it) => it.verb === "write" && it.parent === first.parent);
  const late = writes.find(
    (it) => !precedesReply(it) && it.line > first.line && commitTogether(first, it, writes),
  );
  const params = { request: route.request ?? "", ...reportedStep(effect) };
  const at = first.transaction?.isCommittedLate === true ? first : late;
  return at && gate({ rule: "answer-before-disk", params }, at);
}
