import { percent } from "../../quantity/figures.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import type { Protection } from "../../execute/replay/weaken.ts";
import type { Message, Messages } from "../../text/message.ts";
import { asSentence, stepText } from "../../text/phrases.ts";

/** The event that a safeguard is stated for, with the data involved for a race, or otherwise the component. */
export type TriedRun =
  | { readonly event: "race" | "sameId"; readonly data: string }
  | { readonly event: "retry" | "redelivery" | "rerun" | "crash"; readonly box: string };

/** A calculated scenario. `title` is the label of its check, or the definition's description of a hot key. */
export type TriedScenario =
  | { readonly box: string; readonly share: number }
  | { readonly isLatency: true }
  | { readonly title: string };

interface InspectedStep {
  readonly protection: Protection;
  readonly from: string;
  readonly to: string;
  /** The headline of the failure that the design would have without the safeguard. */
  readonly otherwise: string;
}

const PROTECTIONS: Readonly<Record<Protection, string>> = {
  route: "the routing of",
  ttl: "the TTL at",
  timer: "the timer of",
  guard: "the guard on",
  key: "the idempotency key of",
  id: "the ID of",
  ack: "the acknowledgment of",
  commit: "the transaction around",
  state: "the pending status of",
  relay: "the outbox behind",
  delay: "the delay of",
  step: "the step",
};

/** Messages that say how kata tested a passed challenge, or why it could not. */
export const BASES = {
  "tried-scenarios": (p: {
    scenarios: number;
    interleavings: number;
    jobsLeftOut: readonly string[];
  }): Message => ({
    what: `Ran: your statements in ${p.scenarios} scenarios, in all ${p.interleavings} interleavings.`,
    why:
      p.jobsLeftOut.length === 0
        ? undefined
        : `The steps of ${p.jobsLeftOut.join(" and ")} were checked by rules, but not run.`,
  }),
  "tried-replays": (p: { runs: readonly TriedRun[] }): Message => ({
    what: `Checked: a safeguard is stated in case ${clauses(p.runs.map(runText), ", or ")}.`,
  }),
  "tried-calculations": (p: { scenarios: readonly TriedScenario[] }): Message => ({
    what: `Calculated: ${clauses(p.scenarios.map(scenarioText), "; ")}.`,
  }),
  "tried-inspection": (p: InspectedStep): Message => ({
    what: `Inspected: ${PROTECTIONS[p.protection]} ${p.from} → ${p.to}.`,
    why: `If that were wrong: ${p.otherwise}.`,
  }),
  "untestable-challenge": (p: { reason?: string | undefined }): Message => ({
    what: "kata cannot fully test this in any design.",
    why: asSentence(p.reason ?? "a rule can only see that the parts of an answer are drawn"),
  }),
  "untested-guarantee": (p: { promise: string; isUntestable?: boolean }): Message => ({
    what: `kata ${p.isUntestable === true ? "cannot test in any design" : "has not tested"} whether ${p.promise}.`,
  }),
  "untested-race": (): Message => ({
    what: "kata has checked no safeguard against a race for this.",
  }),
  "untested-crash": (): Message => ({
    what: "kata has checked no safeguard against a crash for this.",
  }),
  "untested-order": (p: { box: string; first: string; next: string }): Message => ({
    what: `${p.box} also publishes the write from before you ${stepText(p.first)}.`,
    why: `kata has not tested that you ${stepText(p.next)} only afterward.`,
  }),
  "untested-late-fallback": (p: { box: string; timeout: number; limit: number }): Message => ({
    what: `A request waits up to ${formatQuantity(p.timeout, "duration")} for ${p.box}, but its latency limit is ${formatQuantity(p.limit, "duration")}.`,
    why: "The incident tests only that users do not give up.",
  }),
  "untested-unique-key": (p: {
    box: string;
    data: string;
    columns: readonly string[];
  }): Message => ({
    what: `kata has assumed that ${p.box} keeps \`${p.columns.join(", ")}\` unique in \`${p.data}\`, but most key-value stores enforce only the primary key.`,
    why: "To be sure, first insert that value, only if absent, in a table that has it as its primary key.",
  }),
  "untested-expiry": (p: { box: string; data: string }): Message => ({
    what: `Each hit on \`${p.data}\` in ${p.box} writes the entry back with a new TTL, so a busy entry may never expire.`,
    why: "kata has not tested that it is ever loaded again.",
  }),
  "nothing-to-test": (): Message => ({
    what: "Nothing broke, but kata found no step of yours to test for this.",
  }),
} satisfies Messages;

function clauses(texts: readonly string[], separator: string): string {
  return [...new Set(texts)].join(separator);
}

function runText(run: TriedRun): string {
  switch (run.event) {
    case "race":
      return `two requests write one row of \`${run.data}\``;
    case "sameId":
      return `two requests pick an ID for \`${run.data}\` at once`;
    case "retry":
      return `${run.box} sends a request twice`;
    case "redelivery":
      return `${run.box} delivers a message twice`;
    case "rerun":
      return `${run.box} picks up the same work twice`;
    case "crash":
      return `${run.box} crashes between two steps`;
  }
}

function scenarioText(scenario: TriedScenario): string {
  if ("title" in scenario) return `“${scenario.title.replace(/\.$/, "")}”`;
  if ("isLatency" in scenario) return "the latency against its limit";
  return `at the peak, the busiest box is ${scenario.box}, at ${percent(scenario.share)}`;
}
