import type { Calculation } from "../../calculate/calculation.ts";
import { scenariosOf } from "../../calculate/events.ts";
import type { Scenario } from "../../calculate/scenario.ts";
import { spokenCount } from "../../quantity/spoken-figures.ts";
import { boxSubject } from "../../text/box-subject.ts";
import type { Diagnostic } from "../../text/diagnostic.ts";
import type { Message } from "../../text/message.ts";
import type { Check, Finding } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { readsOwnCache } from "../steps/shapes.ts";
import {
  EXAMPLE_OVERLOAD,
  newOverloads,
  type Overload,
  overloaded,
  overloadOf,
  overloadHeadline,
} from "./overload.ts";
import { newlyExceededQuotas } from "./quotas.ts";
import { growthNote } from "./store-growth.ts";
import { survived, unknowns } from "../evidence.ts";
import { type Blueprint } from "../../calculate/blueprint.ts";

const MESSAGES = {
  "overloaded-without-cache": defineMessage({
    skill: "caching",
    isAboutSize: true,
    word: (p: Overload & { cache: string }): Message => ({
      what: `While ${p.cache} fills again, ${overloaded(p, "the")}`,
      why: "After a restart, the reads that the cache cannot serve yet reach this box.",
      knownAs: "a cache avalanche",
      hint: "Give this box enough capacity for those reads, or put a second layer of cache in front of it.",
      lesson: "coldCache",
    }),
    headline: (p, step) => overloadHeadline("An empty cache", p, step),
    examples: [{ ...EXAMPLE_OVERLOAD, cache: "Redis" }],
  }),
  "restart-quota-not-checked": defineMessage({
    isAside: true,
    word: (p: { cache: string; box: string; perSecond: number; limit: number }): Message => ({
      what: `What protects ${boxSubject(p.box, "the")} if all of ${p.cache} restarts empty. It would get ${spokenCount(p.perSecond)} calls per second, and accepts ${spokenCount(p.limit)}.`,
    }),
    examples: [{ cache: "Redis", box: "Maps", perSecond: 5_000, limit: 1_000 }],
  }),
};

export const COLD_CACHE_RULE: Rule<typeof MESSAGES> = {
  title: "The design survives an empty cache",
  topic: "failover",
  stage: "load",
  check: checkColdCaches,
  evidence: ({ blueprint }, checks) => [
    ...(hasOwnCache(blueprint) ? survived("coldCache", checks) : []),
    ...unknowns(checks.flatMap(({ id, unknown }) => (id === "coldCache" && unknown) || [])),
  ],
  messages: MESSAGES,
  checks: {
    coldCache: {
      tests: "A cache restarts empty.",
      comparison: { isEvent: true, dependsOnSizes: true, isOnTopOfPeak: true },
      evidence: {
        skill: "caching",
        needsSizes: true,
        isPutToTest: hasOwnCache,
      },
      interview: {
        order: 170,
        scene: "Your cache restarts empty on an ordinary day. Which box suffers",
        asksForBox: true,
        hint: "At a hit rate of 90%, what is behind the cache gets ten times its usual reads.",
        worked:
          "Give the store enough replicas to carry the average load alone, or keep a second layer of cache. Let one request fetch each key while the others wait, and admit traffic gradually as the cache fills.",
        gap: "Cold caches",
        lesson: "caching",
        katas: ["cache-aside", "multi-level-cache"],
      },
    },
  },
};

/** Checks for overloads while each cache in turn restarts empty, at average load. */
export function checkColdCaches(calculation: Calculation): Check[] {
  const scenarios = scenariosOf(calculation.loads, "coldCache");
  if (scenarios.length === 0) return [];
  const faults: Finding[] = [];
  for (const scenario of scenarios) {
    for (const overload of newOverloads(calculation, scenario)) {
      const { box, use, size } = overload;
      faults.push({
        rule: "overloaded-without-cache",
        params: { ...overloadOf(box, use, size), cache: scenario.emptyCache ?? "" },
        ...growthNote(overload),
        isGate: false,
        line: box.line,
        box: box.name,
      });
    }
  }
  const [unknown] = scenarios.flatMap((it) => exceededByRestart(calculation, it));
  const label = "A cache restarts empty";
  return [{ id: "coldCache", label, weight: 10, faults, ...(unknown && { unknown }) }];
}

/** The quotas that a restart exceeds. That is no failure, since a design has no way to show that it admits traffic gradually. */
function exceededByRestart(calculation: Calculation, scenario: Scenario): Diagnostic[] {
  return newlyExceededQuotas(calculation, scenario).map(({ first, limit, usualPerSecond }) => ({
    rule: "restart-quota-not-checked",
    params: {
      cache: scenario.emptyCache ?? "",
      box: first.to.name,
      perSecond: usualPerSecond,
      limit,
    },
  }));
}

function hasOwnCache(blueprint: Blueprint): boolean {
  return blueprint.steps.some((step) => readsOwnCache(blueprint, step));
}
