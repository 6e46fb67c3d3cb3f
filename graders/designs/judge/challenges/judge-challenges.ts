import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import type { Assumption } from "../../model/assumption.ts";
import { isLeftOut } from "../../incidents/incident.ts";
import type { Check, DraftFinding } from "../../rules/check.ts";
import { comparisonOf, familyOf, RULE_MESSAGES } from "../../rules/look-up.ts";
import type { ComparisonTraits } from "../../rules/rule.ts";
import { shareQueue } from "../../rules/steps/shapes.ts";
import type { ChallengeNotes } from "../../syntax/challenge-notes.ts";
import type { Challenge } from "../../problem/challenge.ts";
import { challengesOf } from "../../problem/default-challenges.ts";
import { type Diagnostic, diagnosticOf } from "../../text/diagnostic.ts";
import { challengeRunsOf } from "./scenario-checks.ts";
import { distinctReasons } from "./distinct-reasons.ts";
import { assumedFor } from "./assumed-for.ts";
import { assignFinding } from "./assign-finding.ts";
import { coversCheck, MAX_ON_YOUR_WORD, type Overruled } from "./challenge-checks.ts";
import type { ChallengeVerdict } from "./challenge-verdict.ts";
import { waitingChallenges } from "./hidden-failures.ts";

/** What the rules have found out about a design. */
interface Evidence {
  readonly calculation: Calculation;
  readonly isComputed: boolean;
  readonly checks: readonly Check[];
  /** The statements that the rules could not verify. */
  readonly unverifiedClaims: readonly DraftFinding[];
  readonly assumptions: readonly Assumption[];
  readonly overruled: Overruled;
}

type Outcome = Pick<ChallengeVerdict, "state" | "reasons" | "assumed">;

/** Gives each challenge its state. The user's notes never change a failure or an open question. */
export function judgeChallenges(
  evidence: Evidence,
  notes: ReadonlyMap<string, ChallengeNotes>,
): ChallengeVerdict[] {
  const unverified = unverifiedByChallenge(evidence);
  const waiting = waitingChallenges(evidence.calculation, evidence.checks);
  const verdicts = challengesOf(evidence.calculation.blueprint.task).map((challenge) => {
    const { id, title, skill } = challenge;
    const outcome = outcomeOf(challenge, evidence, unverified.get(id) ?? [], waiting.get(id));
    return { id, title, skill, ...outcome, ...notes.get(id) };
  });
  // An optional request may be explained instead of drawn. Explaining too many must not cost the pass.
  let allowance = MAX_ON_YOUR_WORD - verdicts.filter((it) => it.state === "on-your-word").length;
  for (const verdict of verdicts) {
    const isUndrawn = verdict.reasons[0]?.rule === "challenge-left-out";
    if (!isUndrawn || verdict.explanation === undefined || allowance <= 0) continue;
    verdict.state = "on-your-word";
    allowance -= 1;
  }
  return verdicts;
}

function outcomeOf(
  challenge: Challenge,
  evidence: Evidence,
  unverified: Diagnostic[],
  waitsFor: Diagnostic | undefined,
): Outcome {
  const ruling = evidence.overruled.get(`challenge.${challenge.id}`);
  if (ruling === "accept") return { state: "passed", reasons: [] };
  if (ruling === "reject") return { state: "failed", reasons: [{ rule: "rejected-by-ruling" }] };
  const findings = evidence.checks
    .flatMap(({ faults }) => faults)
    .filter((it) => it.challenge === challenge.id);
  if (findings.some(({ isQuestion }) => isQuestion !== true))
    return { state: "failed", reasons: [] };
  if (findings.length > 0) return { state: "needs-answer", reasons: [] };
  const obstacle = whyNotRun(challenge, evidence) ?? waitsFor;
  if (obstacle !== undefined) return { state: "not-checked", reasons: [obstacle] };
  if (unverified.length > 0) return { state: "on-your-word", reasons: distinctReasons(unverified) };
  const reasons = missedIncidents(challenge, evidence);
  if (reasons.length > 0) return { state: "not-checked", reasons };
  const assumed = assumedFor(challenge, evidence.calculation, evidence.assumptions);
  return { state: "passed", reasons, ...(assumed.length > 0 && { assumed }) };
}

/**
 * The failed optional incidents that affect a challenge's requests. Like an omitted request, they keep the challenge
 * from passing, but not the worksheet.
 */
function missedIncidents(challenge: Challenge, { calculation, checks }: Evidence): Diagnostic[] {
  const { blueprint } = calculation;
  const missed: Diagnostic[] = [];
  for (const { id, label, faults } of checks.filter((it) => familyOf(it.id) === "incident")) {
    const { event, request = "" } = blueprint.task.incidents?.[id.replace("incident.", "")] ?? {};
    if (!challenge.requests.includes(request) || faults.every((it) => it.isQuestion)) continue;
    const miss = { rule: "challenge-waits-for-incident", params: { title: label } } as const;
    const topic = event === "spike" || event === "cache-restart" ? "load" : "failover";
    const line = blueprint.route(request)?.line;
    const owner = assignFinding(calculation, id, { ...miss, topic, line });
    if (owner?.challenge.id === challenge.id) missed.push(miss);
  }
  return missed;
}

/** Why kata has not run all of a challenge, if it has not. */
function whyNotRun(challenge: Challenge, evidence: Evidence): Diagnostic | undefined {
  const { calculation, isComputed, checks } = evidence;
  const { task, sketched } = calculation.blueprint;
  const leftOut = challenge.requests.filter(
    (id) => sketched.includes(id) && !waitsAtProvider(calculation.blueprint, id),
  );
  const labels = leftOut.map((id) => task.requests[id]?.label ?? id);
  if (labels.length > 0) return { rule: "challenge-left-out", params: { labels } };
  if (!isComputed) return { rule: "challenge-waits-for-requests" };
  if (challenge.scenarios !== undefined && checks.every(({ id }) => id !== `run.${challenge.id}`)) {
    const isOpen = challengeRunsOf(calculation.blueprint).some(
      ({ result }) => result.challenge === challenge.id && result.state === "open",
    );
    return { rule: isOpen ? "challenge-not-asked" : "challenge-waits-for-requests" };
  }
  if (waitsForAnswer(challenge, checks)) return { rule: "challenge-waits-for-answer" };
  const isOverloaded = checks.some(({ id, faults }) => id === "peak" && faults.length > 0);
  if (isOverloaded && coversAny(challenge, checks, "isOnTopOfPeak"))
    return { rule: "challenge-waits-for-peak" };
  for (const [id, incident] of Object.entries(task.incidents ?? {})) {
    const check = `incident.${id}`;
    if (checks.some((it) => it.id === check)) continue;
    const skipped = { rule: "incident-not-checked", params: { title: incident.title } } as const;
    const owner = assignFinding(calculation, check, { ...skipped, topic: "failover" });
    if (owner?.challenge.id !== challenge.id) continue;
    if (owner.isNamed || !isLeftOut(calculation.blueprint, incident)) return skipped;
  }
  return undefined;
}

/** Whether a provider delivers the single push that a device waits for, so the design needs no open connection. */
function waitsAtProvider(blueprint: Blueprint, request: string): boolean {
  const sender = blueprint.route(blueprint.task.requests[request]?.devices?.wokenBy ?? "");
  if (sender === undefined || blueprint.value(sender.way["push"] ?? "0") !== 1) return false;
  const pushes = sender.steps.filter(({ verb }) => verb === "push");
  return pushes.length > 0 && pushes.every(({ from }) => from.kind === "external");
}

/** Whether an open question may hide a failure: what a name means, or how a store is sized and partitioned. */
function waitsForAnswer(challenge: Challenge, checks: readonly Check[]): boolean {
  const needsSizes = coversAny(challenge, checks, "dependsOnSizes");
  for (const { id, faults } of checks)
    for (const { rule, isGate, isQuestion, topic } of faults) {
      if (rule === "confirm-shard-key" && !needsSizes) continue;
      const isAboutNames = isQuestion === true && (topic === undefined || topic === "steps");
      if (isGate && (isAboutNames || (needsSizes && id === "sizes"))) return true;
    }
  return false;
}

function coversAny(
  challenge: Challenge,
  checks: readonly Check[],
  trait: keyof ComparisonTraits,
): boolean {
  return checks.some(({ id }) => comparisonOf(id)[trait] === true && coversCheck(challenge, id));
}

/** The unverified statements that each challenge relies on, by challenge ID. */
function unverifiedByChallenge({
  calculation,
  checks,
  unverifiedClaims,
}: Evidence): Map<string, Diagnostic[]> {
  const unverified = new Map<string, Diagnostic[]>();
  const add = (check: string, reason: DraftFinding): void => {
    const id = assignFinding(calculation, check, reason)?.challenge.id;
    if (id !== undefined) unverified.set(id, [...(unverified.get(id) ?? []), diagnosticOf(reason)]);
  };
  for (const claim of unverifiedClaims) {
    // If a call may not really reach the provider, the `slowProvider` check is unverified too.
    if (claim.rule === "stand-in-not-checked" && claim.params.step.startsWith("call "))
      add("slowProvider", { ...claim, topic: "crash" });
    else if (RULE_MESSAGES[claim.rule]?.isOnTrust === true) add(claim.topic ?? "", claim);
  }
  for (const { id, label, untested, faults } of checks) {
    if (faults.some(({ rule }) => rule === "own-answer"))
      add(id, { rule: "own-answer-not-checked", params: { question: label } });
    if (untested === "unclear")
      add(id, { rule: "scenario-not-checked", params: { question: label } });
  }
  const { blueprint } = calculation;
  for (const [id, { isVital, maxDelay }] of Object.entries(blueprint.task.incidents ?? {}))
    if (isVital && maxDelay !== undefined && separatesQueuesByPolicy(blueprint))
      add(`incident.${id}`, { rule: "separate-queues-not-checked", topic: "failover" });
  return unverified;
}

/** Whether two requests are drawn through one queue, and only the policy (`queues=separate`) keeps them apart. */
function separatesQueuesByPolicy({ design, routes, steps }: Blueprint): boolean {
  if (design.policy?.values["queues"] !== "separate") return false;
  if (steps.some(({ attributes }) => attributes.queues === "separate")) return false;
  return routes.some((a) => routes.some((b) => a !== b && shareQueue([a.steps, b.steps])));
}
