import type { BoxUse, Calculation } from "../../calculate/calculation.ts";
import { scenariosOf } from "../../calculate/events.ts";
import type { Scenario } from "../../calculate/scenario.ts";
import { useOf } from "../../calculate/use.ts";
import type { Box } from "../../model/design.ts";
import { spokenCount } from "../../quantity/spoken-figures.ts";
import type { Message } from "../../text/message.ts";
import { type Check, type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import {
  EXAMPLE_OVERLOAD,
  newOverloads,
  type Overload,
  overloaded,
  overloadFinding,
  overloadOf,
  overloadsAtPeak,
  overloadHeadline,
} from "./overload.ts";
import { newlyExceededQuotas, quotaHeadline } from "./quotas.ts";
import { boxSubject } from "../../text/box-subject.ts";
import { survived } from "../evidence.ts";

const MESSAGES = {
  "overloaded-without-zone": defineMessage({
    skill: "replication",
    isAboutSize: true,
    word: (load: Overload): Message => ({
      what: overloaded(load),
      why: "An availability zone (a data center) takes a third of the machines with it when it fails, and the rest must still carry the peak.",
      hint: "Give the box enough capacity to lose a third of its machines.",
      lesson: "sizing",
    }),
    headline: (p, step) => overloadHeadline("A lost zone", p, step),
    examples: [EXAMPLE_OVERLOAD],
  }),
  "overloaded-by-lost-keys": defineMessage({
    skill: "replication",
    word: (p: Overload & { cache: string }): Message => ({
      what: `${p.cache} has no second replica, so the keys on its lost machines become misses. ${overloaded(p)}`,
      why: "An overloaded store responds too slowly to fill the cache again, so the misses go on.",
      hint: "Keep each key in two zones, or give this box enough capacity for the misses.",
      lesson: "coldCache",
    }),
    headline: (p, step) => overloadHeadline("A lost zone", p, step),
    examples: [{ ...EXAMPLE_OVERLOAD, cache: "Redis" }],
  }),
  "provider-overloaded-by-lost-keys": defineMessage({
    skill: "replication",
    word: (p: { cache: string; box: string; perSecond: number; limit: number }): Message => ({
      what: `${boxSubject(p.cache)} has no second replica, so the keys on its lost machines become misses. ${boxSubject(p.box)} then gets ${spokenCount(p.perSecond)} calls per second, but accepts only ${spokenCount(p.limit)}.`,
      why: "A rejected call fills nothing, so the misses go on.",
      hint: "Keep each key in two zones.",
      lesson: "coldCache",
    }),
    headline: quotaHeadline,
    examples: [{ cache: "Redis", box: "Maps", perSecond: 5_000, limit: 1_000 }],
  }),
  "overloaded-with-all-zones": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `${boxSubject(p.box)} is overloaded even while all three availability zones (data centers) are running.`,
      why: "It has no spare capacity to take over from a zone that fails.",
      hint: "First give it enough capacity for the normal peak.",
      lesson: "sizing",
    }),
    examples: [{ box: "DB" }],
  }),
};

export const LOST_ZONE_RULE: Rule<typeof MESSAGES> = {
  title: "The design survives the loss of an availability zone",
  topic: "failover",
  stage: "load",
  check: checkZoneLoss,
  evidence: (_, checks) => survived("zone", checks),
  messages: MESSAGES,
  checks: {
    zone: {
      tests: "One of three availability zones fails.",
      comparison: { isEvent: true, dependsOnSizes: true, isOnTopOfPeak: true },
      evidence: { skill: "replication", needsSizes: true },
      interview: {
        order: 160,
        scene:
          "One of your three availability zones goes dark at peak. Which box is overloaded now",
        asksForBox: true,
        hint: "What is left has to carry half as much again, or twice as much if there were only two replicas.",
        worked:
          "Buy the headroom before the failure: with three availability zones, run each box under two thirds at peak, or under half if it has only two or four machines or replicas. Scaling out afterward takes minutes, and everybody else is asking for machines too.",
        gap: "Headroom",
        lesson: "operations",
        katas: ["availability-math"],
      },
    },
  },
};

/** Simulates a zone outage at the peak, which takes a third of each box's machines. */
export function checkZoneLoss(calculation: Calculation): Check {
  const [scenario = {}] = scenariosOf(calculation.loads, "zone");
  const faults = newOverloads(calculation, scenario).map((it) => zoneFinding(calculation, it));
  faults.push(...quotasExceededByLostKeys(calculation, scenario));
  const [worst] = overloadsAtPeak(calculation);
  if (worst !== undefined) {
    const { name: box, line } = worst.box;
    faults.push({ rule: "overloaded-with-all-zones", params: { box }, isGate: false, line, box });
  }
  return { id: "zone", label: "One of three availability zones fails", weight: 10, faults };
}

/** The finding for a box overloaded in a zone outage. It only costs points, unless lost cache keys add to the load. */
function zoneFinding(calculation: Calculation, overload: BoxUse): Finding {
  const { box, size, use } = overload;
  const atPeak = calculation.loads.peak.get(box);
  const cache = unreplicatedCacheBefore(calculation, box);
  if (cache === undefined || atPeak === undefined || useOf(box, atPeak, size).share >= use.share)
    return overloadFinding("overloaded-without-zone", overload);
  return {
    rule: "overloaded-by-lost-keys",
    params: { ...overloadOf(box, use, size), cache: cache.name },
    isGate: true,
    line: box.line,
    box: box.name,
  };
}

/** Finds provider quotas exceeded by the misses of a lost cache, except those already exceeded at the peak. */
function quotasExceededByLostKeys(calculation: Calculation, scenario: Scenario): Finding[] {
  const findings: Finding[] = [];
  for (const { first, limit, usualPerSecond } of newlyExceededQuotas(calculation, scenario)) {
    const cache = unreplicatedCacheBefore(calculation, first.to);
    if (cache === undefined) continue;
    const params = { cache: cache.name, box: first.to.name, perSecond: usualPerSecond, limit };
    findings.push(gate({ rule: "provider-overloaded-by-lost-keys", params }, first));
  }
  return findings;
}

/** Finds a cache with a single replica that some request reads before it reaches `box`. */
function unreplicatedCacheBefore({ blueprint }: Calculation, box: Box): Box | undefined {
  for (const { steps } of blueprint.routes) {
    const arrival = steps.findLastIndex(({ to }) => to === box);
    for (const step of steps.slice(0, Math.max(0, arrival))) {
      const { to } = step;
      const isSingle = to.kind === "cache" && to.copies === 1 && to !== box;
      if (isSingle && blueprint.fallbackOf(step) !== undefined) return to;
    }
  }
  return undefined;
}
