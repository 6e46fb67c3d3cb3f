import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { isAfterFailure, isAlternative } from "../../model/branches.ts";
import {
  type Box,
  chainOf,
  consumerOf,
  type Step,
  isDurableWrite,
  isOneMessage,
  rootOf,
  stepNameOf,
  stepsBefore,
} from "../../model/design.ts";
import { hasFact } from "../../problem/products.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";
import { ask, type AtStep, placeOf, questionAt } from "../ask.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage } from "../rule.ts";
import { reportedStep, lostWorkPhrase } from "../steps/reported-step.ts";
import { isTooSlowToRecover, readsBeforeRepair } from "../../calculate/repair-steps.ts";
import { type LostStep, weakLinks } from "./unawaited-writes.ts";
import { crashHeadline } from "../headline.ts";
import { isCommittedEarlier } from "./earlier-commits.ts";
import { lastCommitted, withoutOthersPolls } from "./left-rows.ts";
import { isPassedOver } from "./unwritten-values.ts";

export const DUAL_WRITE_MESSAGES = {
  "dual-write": defineMessage({
    skill: "queues",
    word: (p: LostStep & { box: string; stopsAt?: string }): Message => ({
      what: `If the server crashes right after ${theRequest(p.request)} has written to ${p.box}, nothing will ever ${lostWorkPhrase(p)}.`,
      why: "These are two separate steps, and nothing makes sure that the second follows the first.",
      knownAs: "a dual write",
      hint: "Have the database publish every stored change to a queue (a change stream, or an outbox). A worker then reads that queue and does the second step, even after a crash.",
      ...(p.stopsAt !== undefined && {
        what: `If the server crashes right after ${theRequest(p.request)} has written \`${p.stopsAt}\`, nothing will ever ${lostWorkPhrase(p)}.`,
        why: "The retry finds what its first attempt has written, and stops there.",
        knownAs: undefined,
        hint: "Let a retry go on, and give each later step an idempotency key. Or commit the work, or an outbox row for it, in one transaction with that write.",
      }),
      lesson: "outbox",
    }),
    headline: (p, step) =>
      crashHeadline(
        step,
        p.stopsAt !== undefined
          ? `The retry stops at \`${p.stopsAt}\`, and skips the rest of the work.`
          : step.to === p.box
            ? `After the write to ${p.box}, nobody knows that work is left.`
            : `The write reaches ${p.box}, but its message never reaches ${step.to}.`,
      ),
    examples: [
      { request: "post", step: "write feeds", box: "DB" },
      { request: "send", step: "write messages", box: "Redis", stopsAt: "dedupKeys" },
    ],
  }),
  "repair-job-misses-rows": defineMessage({
    skill: "queues",
    word: (p: { line: number }): Message => ({
      what: "Your background job does not catch this, because it looks for rows with a different status.",
      action: { terminal: `That job reads in line ${p.line}.` },
    }),
    examples: [{ line: 90 }],
  }),
  "ask-repaired-rows": defineMessage({
    word: (p: AtStep): Message =>
      questionAt(
        p.at,
        "This background job reads rows and then acts on them. What status must a row have for the job to pick it up?",
      ),
    examples: [{ at: { from: "API", to: "DB", step: "write tweets" } }],
  }),
};

/** Finds a dual write: a second effect that no shared transaction, durable message or repair job ties to the first. */
export function dualWrite(
  blueprint: Blueprint,
  route: Route,
  first: Step,
  effect: Step,
): Finding[] {
  return unlessRepaired(blueprint, route, first, effect, linkFindings(route, first, effect));
}

/** Returns the findings, unless a repair job searches for the state that the crash leaves behind. */
export function unlessRepaired(
  blueprint: Blueprint,
  route: Route,
  first: Step,
  effect: Step,
  findings: Finding[],
): Finding[] {
  if (findings.length === 0) return [];
  const reads = repairReads(blueprint, route, first, effect);
  const timely = reads.filter((it) => !isTooSlowToRecover(it));
  const searches = withoutOthersPolls(blueprint, route, timely);
  const last = lastCommitted(route, first, effect, searches);
  const states = searches.map(({ attributes }) => attributes.state);
  const isJournaled = searches.some(
    (it) => it.attributes.state === "pending" && readsOpenJournal(it, route, first, effect),
  );
  if (states.includes("gaps") || isJournaled) return [];
  if (states.includes("pending")) {
    const { state: stated = last === first ? "pending" : undefined } = last.attributes;
    const state = isPassedOver(blueprint, last) ? "done" : stated;
    if (state === "pending" || first === effect) return [];
    const links = linksAfterClosing(route, first, last, effect);
    if (links !== undefined && (links.length === 0 || state !== undefined)) return links;
    if (state === undefined && findings[0]?.isQuestion !== true)
      return [ask(last, "state", "done pending")];
  }
  if (findings[0]?.isQuestion === true) return findings;
  const silent = searches.find(({ attributes }) => attributes.state === undefined);
  if (silent !== undefined)
    return [
      ask(silent, "state", undefined, {
        rule: "ask-repaired-rows",
        params: { at: placeOf(silent) },
      }),
    ];
  const search = searches.find(({ name }) => name === first.name) ?? searches[0];
  if (reads[0] === undefined) return findings;
  const note: Diagnostic =
    search === undefined
      ? { rule: "recovery-too-slow", params: { box: reads[0].from.name } }
      : { rule: "repair-job-misses-rows", params: { line: search.line } };
  return findings.map((it) => ({ ...it, note }));
}

/**
 * Checks the path from a consumer that marks a pending row as done to the effect, and returns
 * the findings on it. Undefined if there is no such consumer. A repair job covers crashes
 * before that consumer, and redelivery must cover the rest.
 */
function linksAfterClosing(
  route: Route,
  first: Step,
  closing: Step,
  effect: Step,
): Finding[] | undefined {
  const chain = chainOf(effect);
  const writes = route.steps
    .slice(0, route.steps.indexOf(closing) + 1)
    .filter((it) => stepNameOf(it) === stepNameOf(first) && it.to === first.to)
    .filter((it) => !isAfterFailure(it, route.steps));
  const earliest = writes.find(({ attributes }) => attributes.state === "done") ?? closing;
  const consumer = consumerOf(earliest);
  if (consumer === undefined || consumer === consumerOf(first) || !chain.includes(consumer))
    return undefined;
  return weakLinks(chain.slice(0, chain.indexOf(consumer) + 1), route);
}

/**
 * Finds how a crash after the write `first` can lose `effect`. A relay, a retry or a shared
 * transaction can prevent that.
 */
export function linkFindings(route: Route, first: Step, effect: Step): Finding[] {
  const { request = "", steps } = route;
  const chain = chainOf(effect);
  const relay = chain.find(({ outboxOf }) => outboxOf !== undefined);
  if (relay !== undefined) {
    const row = laterRelayedWrite(steps, first, effect, relay);
    const beforeRelay = row === undefined ? [] : linkFindings(route, first, row);
    return [...beforeRelay, ...weakLinks(chain.slice(0, chain.indexOf(relay) + 1), route)];
  }
  const links = weakLinks(chain, route);
  if (isRetriedTogether(route, first, effect)) return links;
  const isAtomic = sharesTransaction(steps, first, effect);
  if (isAtomic === undefined) return [ask(effect, "commit")];
  if (isAtomic) return links;
  const params = { request, box: first.to.name, ...reportedStep(effect) };
  const earlyAcks = links.filter(({ rule }) => rule === "acknowledged-too-early");
  return [gate({ rule: "dual-write", params }, effect), ...earlyAcks];
}

/**
 * Returns the write that a relay publishes, if it is a separate write after `first`. A crash
 * between the two leaves the relay nothing to publish.
 */
function laterRelayedWrite(
  steps: readonly Step[],
  first: Step,
  effect: Step,
  relay: Step,
): Step | undefined {
  const earlier = stepsBefore(effect, steps);
  const outbox = earlier.findLast(
    (it) => stepNameOf(it) === "write outbox" && it.to === relay.outboxOf,
  );
  const row = outbox ?? relay.parent;
  if (row?.verb !== "write" || steps.indexOf(row) <= steps.indexOf(first)) return undefined;
  return row === outbox || consumerOf(row) !== consumerOf(first) ? row : undefined;
}

/** Whether a queue, a provider's webhook, a workflow engine or a poller repeats the work after a crash. */
function isRetriedTogether({ task, steps }: Route, first: Step, effect: Step): boolean {
  return (
    chainOf(effect).some((it) => it === first || it === consumerOf(first)) ||
    rootOf(effect).from.kind === "external" ||
    isInOneWorkflow(first, effect) ||
    (task?.isInternal === true && isPolledAgain(effect, steps))
  );
}

/** Whether the effect commits together with the first write. Undefined if it could, but the design does not say. */
export function sharesTransaction(
  steps: readonly Step[],
  first: Step,
  effect: Step,
): boolean | undefined {
  if (effect.to !== first.to || effect.verb !== "write" || consumerOf(effect) !== consumerOf(first))
    return false;
  const isOtherWrite = (it: Step): boolean =>
    it !== effect && it.verb === "write" && it.to === effect.to && it.from === effect.from;
  // No transaction stays open while the provider is called.
  const earlier = stepsBefore(effect, steps);
  const sinceCall = earlier.slice(earlier.findLastIndex(({ verb }) => verb === "call") + 1);
  if (isCommittedEarlier(first, effect, sinceCall.filter(isOtherWrite))) return false;
  const firstRows = steps.filter((it) => isOneMessage(it, first)).map(({ name }) => name);
  const inMessage = steps.filter((it) => isOtherWrite(it) && isOneMessage(it, effect));
  if (inMessage.some(({ name }) => effect.name === "outbox" || firstRows.includes(name)))
    return true;
  if (!sinceCall.some((it) => isOtherWrite(it) && !inMessage.includes(it))) return false;
  const [commit] = [effect, ...inMessage].flatMap(({ attributes }) => attributes.commit ?? []);
  return commit === undefined ? undefined : commit !== "separate";
}

/** Whether a poller marks its row only after the effect, and so picks the row up again after a crash. */
function isPolledAgain(effect: Step, steps: readonly Step[]): boolean {
  const at = steps.indexOf(effect);
  const polled = steps.slice(0, at).filter(({ verb }) => verb === "read");
  const isMark = (step: Step): boolean =>
    step.verb === "write" &&
    polled.some((it) => it.to === step.to && it.from === step.from && it.name === step.name);
  if (steps.find(isMark) === effect) return true;
  return steps
    .slice(at + 1)
    .some(
      ({ verb, to, from }) =>
        verb === "write" && polled.some((it) => it.to === to && it.from === from),
    );
}

/** The reads with which a repair job finds unfinished work, before it redoes or requeues the step. */
function repairReads(blueprint: Blueprint, route: Route, first: Step, effect: Step): Step[] {
  const left = route.steps
    .slice(0, route.steps.indexOf(effect) + 1)
    .filter(({ verb }) => verb === "write")
    .map(({ name }) => name);
  return readsBeforeRepair(blueprint, route, effect).filter(
    (read) =>
      (read.to === first.to && left.includes(read.name)) ||
      readsOpenJournal(read, route, first, effect),
  );
}

/**
 * Whether `read` reads a record of the request's progress, such as a saga log. The request must
 * store that record no later than `first`, and not close it before `effect`.
 */
function readsOpenJournal(read: Step, { steps }: Route, first: Step, effect: Step): boolean {
  if (read.verb !== "read" || read.name === first.name) return false;
  const entries = stepsBefore(effect, steps)
    .filter((it) => isDurableWrite(it) && it.to === read.to && it.name === read.name)
    .filter((it) => !isAfterFailure(it, steps) && !isAlternative(it, effect));
  const [opening] = entries;
  if (opening === undefined || opening.isHandOff) return false;
  const isFirst = steps.indexOf(opening) < steps.indexOf(first) || isOneMessage(opening, first);
  const isClosed = (it: Step): boolean => it.attributes.state === "done" || it.isDelete === true;
  return isFirst && !entries.some(isClosed);
}

/** Whether one workflow engine runs both steps, directly or through the services that it calls. */
function isInOneWorkflow(a: Step, b: Step): boolean {
  const callersOf = (step: Step): Box[] => chainOf(step).map(({ from }) => from);
  return callersOf(a).some((box) => hasFact(box, "workflowEngine") && callersOf(b).includes(box));
}
