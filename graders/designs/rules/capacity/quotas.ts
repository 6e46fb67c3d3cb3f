import { type Blueprint, RARE_SHARE } from "../../calculate/blueprint.ts";
import type { Calculation } from "../../calculate/calculation.ts";
import { providerOf } from "../../calculate/providers.ts";
import { conditionsOf, type Scenario } from "../../calculate/scenario.ts";
import { type Conditions, trafficOf } from "../../calculate/traffic.ts";
import type { Step } from "../../model/design.ts";
import { percent } from "../../quantity/figures.ts";
import { spokenCount } from "../../quantity/spoken-figures.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import type { Finding } from "../check.ts";
import { defineMessage } from "../rule.ts";
import type { Headline } from "../headline.ts";
import { boxSubject } from "../../text/box-subject.ts";
import { type Evidence, holds } from "../evidence.ts";

export const QUOTA_MESSAGES = {
  "failure-calls-not-checked": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `Whether ${p.box} can take the calls that follow a failure. It cannot if ${percent(RARE_SHARE)} of the requests fail.`,
    }),
    examples: [{ box: "Database" }],
  }),
  "provider-overloaded": defineMessage({
    skill: "bottlenecks",
    word: (p: { box: string; perSecond: number; limit: number }): Message => ({
      what: `${boxSubject(p.box)} gets ${spokenCount(p.perSecond)} calls per second, but accepts only ${spokenCount(p.limit)}.`,
      why: "It rejects the rest.",
      hint: "You cannot add machines to another company's service, so call it less often. Drop a call that you do not need, or cache its responses.",
    }),
    headline: quotaHeadline,
    examples: [{ box: "Bank", perSecond: 5_000, limit: 1_000 }],
  }),
};

/** The calls a second to one provider that has a quota. */
interface Calls {
  readonly first: Step;
  readonly limit: number;
  /** The rate without retries, hedges and fallbacks. kata can only assume how often those happen. */
  usualPerSecond: number;
  allPerSecond: number;
}

/** The providers that get more calls than their quotas allow. */
function exceededQuotas(blueprint: Blueprint, conditions: Conditions = {}): Calls[] {
  return limitedCalls(blueprint, conditions).filter((it) => it.usualPerSecond > it.limit);
}

/** The providers whose quotas hold at the peak, but not in a failure scenario. */
export function newlyExceededQuotas(
  { blueprint, sizes }: Calculation,
  scenario: Scenario,
): Calls[] {
  const known = new Set(exceededQuotas(blueprint).map(({ first }) => first));
  return exceededQuotas(blueprint, conditionsOf(blueprint, scenario, sizes)).filter(
    ({ first }) => !known.has(first),
  );
}

/** A finding for each provider that gets more calls at the peak than its quota allows. */
export function quotaFindings(blueprint: Blueprint): Finding[] {
  const findings: Finding[] = [];
  for (const { first, limit, usualPerSecond: perSecond } of exceededQuotas(blueprint)) {
    const box = first.to.name;
    findings.push({
      rule: "provider-overloaded",
      params: { box, perSecond, limit },
      isGate: perSecond > limit,
      line: first.line,
      box,
    });
  }
  return findings;
}

export function keptQuotas(blueprint: Blueprint): Evidence[] {
  return limitedCalls(blueprint, {})
    .filter(({ limit, usualPerSecond }) => usualPerSecond <= limit)
    .map(({ first, limit, usualPerSecond: perSecond }) => {
      const params = { box: first.to.name, perSecond, limit };
      const place = { check: "peak", rulesOut: "provider-overloaded", line: first.line } as const;
      return holds({ rule: "quota-kept", params }, place);
    });
}

/** Lists as not checked the quotas that only retries and fallbacks exceed, since kata assumes the failure rate. */
export function callsAfterFailures(blueprint: Blueprint): Diagnostic[] {
  return limitedCalls(blueprint, {})
    .filter(
      ({ limit, usualPerSecond, allPerSecond }) => usualPerSecond <= limit && allPerSecond > limit,
    )
    .map(({ first }) => ({ rule: "failure-calls-not-checked", params: { box: first.to.name } }));
}

/** The calls of all requests and jobs, for each provider that has a quota. */
function limitedCalls(blueprint: Blueprint, conditions: Conditions): Calls[] {
  const byProvider = new Map<string, Calls>();
  const isLimited = (step: Step): boolean =>
    (step.verb === "call" || step.verb === "visit") &&
    providerOf(blueprint, step).maxPerSecond !== undefined;
  for (const route of blueprint.routes) {
    if (!route.steps.some(isLimited)) continue;
    for (const [step, { perSecond, attempts }] of trafficOf(blueprint, route, conditions)) {
      if (!isLimited(step)) continue;
      const { maxPerSecond: limit = Infinity } = providerOf(blueprint, step);
      const calls = byProvider.get(step.name) ?? {
        first: step,
        limit,
        usualPerSecond: 0,
        allPerSecond: 0,
      };
      calls.allPerSecond += perSecond;
      if (step.branch !== "rare") calls.usualPerSecond += perSecond / attempts;
      byProvider.set(step.name, calls);
    }
  }
  return [...byProvider.values()];
}

export function quotaHeadline(p: { box: string; perSecond: number; limit: number }): Headline {
  return [
    `Too many calls reach ${p.box}`,
    `${spokenCount(p.perSecond)} arrive each second, and the limit is ${spokenCount(p.limit)}.`,
  ];
}
