import type { Blueprint } from "../../calculate/blueprint.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import type { Assumption } from "../../model/assumption.ts";
import { isLeftOut } from "../../incidents/incident.ts";
import type { Check } from "../../rules/check.ts";
import { comparisonOf, familyOf, RULE_MESSAGES } from "../../rules/look-up.ts";
import type { ComparisonTraits } from "../../rules/rule.ts";
import { shareQueue } from "../../rules/steps/shapes.ts";
import type { ChallengeNotes } from "../../syntax/challenge-notes.ts";
import type { Challenge } from "../../problem/challenge.ts";
import { challengesOf } from "../../problem/default-challenges.ts";
import { type Diagnostic, diagnosticOf } from "../../text/diagnostic.ts";
import { challengeRunsOf } from "./scenario-checks.ts";
import { distinctReasons } from "./distinct-reasons.ts";
import { assumedFor, isAssumedLogic } from "./assumed-for.ts";
import { assignFinding } from "./assign-finding.ts";
import { coversCheck, type Overruled } from "./challenge-checks.ts";
import type { ChallengeVerdict } from "./challenge-verdict.ts";
import { takesWords } from "../../rules/takes-words.ts";
import { withExplanation } from "./explanations.ts";
import { waitingChallenges } from "./hidden-failures.ts";
import { needsRun } from "../../problem/scenario-calls.ts";
import { type Evidence, routeAt, unknown } from "../../rules/evidence.ts";
import { evidenceByChallenge } from "./assign-evidence.ts";
import { isClaimOf, testedBy, testResultOf } from "./test-result.ts";
import { withDistinctTitles } from "./test-title.ts";

/** What the rules have found out about a design. */
interface RuleResults {
  readonly calculation: Calculation;
  readonly isComputed: boolean;
  readonly checks: readonly Check[];
  readonly evidence: readonly Evidence[];
  readonly notChecked: readonly Diagnostic[];
  readonly assumptions: readonly Assumption[];
  readonly overruled: Overruled;
  /** The checks that an override has accepted, with the findings that they had. */
  readonly accepted: readonly Check[];
  readonly ignoresExplanations: boolean;
}

type Outcome = Omit<ChallengeVerdict, "id" | "title" | "skill">;

/** Gives each challenge its state. The user's explanation may close one challenge, if all its doubts take words. */
export function judgeChallenges(
  results: RuleResults,
  notes: ReadonlyMap<string, ChallengeNotes>,
): ChallengeVerdict[] {
  const evidence = evidenceByChallenge(results.calculation, [
    ...results.evidence,
    ...undecidedAnswers(results),
  ]);
  const waiting = waitingChallenges(results.calculation, results.checks);
  const verdicts = challengesOf(results.calculation.blueprint.task).map((challenge) => {
    const { id, title, skill, demandedBy } = challenge;
    const outcome = outcomeOf(challenge, results, evidence.get(id) ?? [], waiting.get(id));
    return { id, title, skill, ...(demandedBy && { demandedBy }), ...outcome, ...notes.get(id) };
  });
  return withExplanation(withDistinctTitles(verdicts), results.ignoresExplanations);
}

function outcomeOf(
  challenge: Challenge,
  results: RuleResults,
  evidence: readonly Evidence[],
  waitsFor: Diagnostic | undefined,
): Outcome {
  const ruling = results.overruled.get(`challenge.${challenge.id}`);
  if (ruling === "accept") return { state: "passed", reasons: [] };
  if (ruling === "reject") return { state: "failed", reasons: [{ rule: "rejected-by-ruling" }] };
  const findings = results.checks
    .flatMap(({ faults }) => faults)
    .filter((it) => it.challenge === challenge.id);
  if (findings.some(({ isQuestion }) => isQuestion !== true))
    return { state: "failed", reasons: [] };
  if (!findings.every(takesWords)) return { state: "needs-answer", reasons: [] };
  const obstacle = whyNotRun(challenge, results) ?? waitsFor;
  if (obstacle !== undefined)
    return findings.length > 0
      ? { state: "needs-answer", reasons: [] }
      : { state: "not-checked", reasons: [obstacle] };
  const undecided = evidence.filter(({ state }) => state === "unknown");
  const doubts = distinctReasons([...findings, ...undecided.filter(keepsOpen)].map(diagnosticOf));
  if (doubts.length > 0)
    return {
      state: "needs-answer",
      reasons: doubts,
      ...(doubts.every(takesWords) && { isExplainable: true }),
    };
  const reasons = missedIncidents(challenge, results);
  if (reasons.length > 0) return { state: "not-checked", reasons };
  if (isExcused(challenge, results)) return { state: "passed", reasons: [] };
  const claims = evidence.filter(({ state }) => state === "holds");
  if (waitsForFix(challenge, claims, results))
    return { state: "not-checked", reasons: [{ rule: "challenge-waits-for-fix" }] };
  const { calculation, assumptions, notChecked } = results;
  const assumed = assumedFor(challenge, calculation, assumptions);
  const needed = testedBy(challenge);
  const isGap = (doubt: Evidence): boolean =>
    !RULE_MESSAGES[doubt.rule]?.isAside &&
    (needed.length === 0 || needed.some((it) => isClaimOf(it, doubt)));
  const gaps = [...assumed.filter(isAssumedLogic), ...undecided.filter(isGap).map(diagnosticOf)];
  const result = testResultOf(challenge, calculation, { claims, gaps, notChecked });
  return { ...result, reasons: [], ...(assumed.length > 0 && { assumed }) };
}

/** Whether an override has removed a finding of the challenge, which then passes without a claim. */
function isExcused({ id }: Challenge, { accepted, calculation }: RuleResults): boolean {
  return accepted.some((check) =>
    check.faults.some((it) => assignFinding(calculation, check.id, it)?.challenge.id === id),
  );
}

function keepsOpen({ rule }: Evidence): boolean {
  if (rule === "own-answer-not-checked" || rule === "separate-queues-not-checked") return true;
  return RULE_MESSAGES[rule]?.keepsOpen === true;
}

/** Whether a claim that the challenge needs is missing, while a finding of that kind blocks another challenge. */
function waitsForFix(
  challenge: Challenge,
  claims: readonly Evidence[],
  { checks, calculation }: RuleResults,
): boolean {
  if (needsRun(challenge)) return false;
  const missing = testedBy(challenge).filter((name) => !claims.some((it) => isClaimOf(name, it)));
  const isElsewhere = (line: number | undefined): boolean => {
    const request = routeAt(calculation.blueprint, line)?.request;
    const { requests } = challenge;
    return request !== undefined && requests.length > 0 && !requests.includes(request);
  };
  return checks.some(({ id, faults }) =>
    faults.some(
      ({ isGate, topic, line }) =>
        isGate && missing.some((it) => it === id || it === topic) && !isElsewhere(line),
    ),
  );
}

/** The failed optional incidents that affect a challenge's requests. They take the challenge's green check, but not the pass. */
function missedIncidents(challenge: Challenge, { calculation, checks }: RuleResults): Diagnostic[] {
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
function whyNotRun(challenge: Challenge, results: RuleResults): Diagnostic | undefined {
  const { calculation, isComputed, checks } = results;
  const { task, sketched } = calculation.blueprint;
  const leftOut = challenge.requests.filter(
    (id) => sketched.includes(id) && !waitsAtProvider(calculation.blueprint, id),
  );
  const labels = leftOut.map((id) => task.requests[id]?.label ?? id);
  if (labels.length > 0) return { rule: "challenge-left-out", params: { labels } };
  if (!isComputed) return { rule: "challenge-waits-for-requests" };
  if (needsRun(challenge) && checks.every(({ id }) => id !== `run.${challenge.id}`)) {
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

/** The answers that no rule can judge: those in the author's own words, and a policy that the steps do not show. */
function undecidedAnswers({ calculation: { blueprint }, checks }: RuleResults): Evidence[] {
  const answers: Evidence[] = [];
  for (const { id, label, faults } of checks)
    if (faults.some(({ rule }) => rule === "own-answer"))
      answers.push(
        unknown({ rule: "own-answer-not-checked", params: { question: label } }, { check: id }),
      );
  for (const [id, { isVital, maxDelay }] of Object.entries(blueprint.task.incidents ?? {}))
    if (isVital && maxDelay !== undefined && separatesQueuesByPolicy(blueprint))
      answers.push(
        unknown(
          { rule: "separate-queues-not-checked" },
          { check: `incident.${id}`, topic: "failover" },
        ),
      );
  return answers;
}

/** Whether two requests are drawn through one queue, and only the policy (`queues=separate`) keeps them apart. */
function separatesQueuesByPolicy({ design, routes, steps }: Blueprint): boolean {
  if (design.policy?.values["queues"] !== "separate") return false;
  if (steps.some(({ attributes }) => attributes.queues === "separate")) return false;
  return routes.some((a) => routes.some((b) => a !== b && shareQueue([a.steps, b.steps])));
}
