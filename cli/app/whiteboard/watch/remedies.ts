import {
  type ReportedFinding,
  type IncidentResult,
  type Obstacle,
  type PlayedIncident,
  playSheet,
  type Policy,
  type PolicyName,
  policyOf,
  printPolicy,
  readSheet,
  setPolicy,
  type Subject,
} from "../../../../graders/designs/index.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { incidentOf } from "./sight.ts";

/** A setting of the policy, as a switch. */
export interface Remedy {
  readonly name: PolicyName;
  readonly label: string;
  readonly on: string;
  readonly off: string;
  /** For a setting with a number: what that number is. */
  readonly unit?: string;
}

const REMEDIES: readonly Remedy[] = [
  { name: "retries", label: "Retries", on: "3", off: "0", unit: "how many" },
  { name: "backoff", label: "Backoff", on: "1s", off: "none", unit: "first wait" },
  {
    name: "budget",
    label: "Retry budget",
    on: "10%",
    off: "none",
    unit: "share of first attempts",
  },
  { name: "shed", label: "Load shedding", on: "250ms", off: "none", unit: "longest wait" },
  { name: "breaker", label: "Circuit breaker", on: "5s", off: "none", unit: "time open" },
  { name: "coalesce", label: "Coalesce misses", on: "yes", off: "no" },
  { name: "queues", label: "Separate queues", on: "separate", off: "shared" },
  { name: "quota", label: "Quota per sender", on: "sender", off: "none" },
  { name: "timeout", label: "Timeout", on: "1s", off: "none", unit: "how long" },
];

/** With every remedy on, these are the ways to set the numbers that get a design furthest. */
const BEST_TRIES: readonly Policy[] = [
  {},
  { retries: "0", shed: "25ms", breaker: "none" },
  { retries: "5", backoff: "5s", budget: "none", breaker: "none" },
  { backoff: "1m", budget: "none", breaker: "none" },
  { timeout: "100ms" },
];

/** One of the task's incidents on this sheet, as its grade plays it. */
export function playOn(subject: Subject, text: string, id: string): PlayedIncident | Obstacle {
  const playing = playSheet(subject, readSheet(text).worksheet, { event: id });
  return "obstacle" in playing ? playing.obstacle : (playing.played[0] ?? { kind: "unfinished" });
}

export function withSettings(text: string, settings: Policy): string {
  return setPolicy(text, printPolicy({ ...policyOf(text), ...settings }));
}

/** The switches that bear on an incident, whether they help or harm. */
export function remediesFor({ task }: Subject, played: PlayedIncident): Remedy[] {
  const { id, policy, result } = played;
  const { event, clientsRetry, cause } = result;
  const hasCalls = event !== "consumers-stop";
  const setsRetries = hasCalls && clientsRetry === undefined;
  const matters: Record<PolicyName, boolean> = {
    retries: setsRetries,
    backoff: setsRetries,
    budget: setsRetries && event !== "reconnect",
    shed: hasCalls,
    breaker: ["stall", "failover", "slow-provider"].includes(event),
    coalesce: event === "cache-restart",
    queues: "queues" in policy.stated || cause.rule === "behind-other-messages",
    quota: task.incidents?.[id]?.isOneSender === true,
    timeout: hasCalls,
  };
  return REMEDIES.filter(({ name }) => matters[name]);
}

/** The value that a run had for a remedy. Clients also retry where only a backoff, a budget or a step says so. */
export function settingIn({ policy, requests }: IncidentResult, { name, on, off }: Remedy): string {
  const { backoff = "none", budget = "none" } = policy;
  const isRetried =
    backoff !== "none" ||
    budget !== "none" ||
    requests.sent.some((sent, second) => sent > 1.01 * (requests.asked[second] ?? 0));
  return policy[name] ?? (name === "retries" && isRetried ? on : off);
}

export function isMet({ exceeded, recoverySeconds }: IncidentResult): boolean {
  return exceeded.length === 0 && recoverySeconds !== null;
}

/** Whether kata finds a setting of the switches that gets the design through. It tries only a few. */
export function switchesCanFix(subject: Subject, text: string, played: PlayedIncident): boolean {
  const remedies = remediesFor(subject, played).filter(({ name }) => name !== "timeout");
  const { worksheet } = readSheet(text);
  return BEST_TRIES.some((numbers) => {
    const all = Object.fromEntries(remedies.map(({ name, on }) => [name, on]));
    const policy = printPolicy({ ...played.result.policy, ...all, ...numbers });
    const playing = playSheet(subject, worksheet, { event: played.id, policy });
    return "played" in playing && playing.played.some(({ result }) => isMet(result));
  });
}

/** Whether a finding is about an incident that another policy would get the design through. It plays that incident. */
export function isUpToPolicy({ subject, sheet }: Whiteboard, finding: ReportedFinding): boolean {
  const id = incidentOf(finding);
  if (id === undefined || subject === undefined) return false;
  const played = playOn(subject, sheet.text, id);
  return "result" in played && switchesCanFix(subject, sheet.text, played);
}
