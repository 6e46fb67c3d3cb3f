import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { ttlEffectOf } from "../../calculate/ttl.ts";
import { percent, seconds } from "../../quantity/figures.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { boxSubject } from "../../text/box-subject.ts";

/**
 * A TTL is reported only if `ampleSeconds` is at least this many times as long, and at least
 * `LOST_HITS` of the hits are lost.
 */
const TIMES_TOO_SHORT = 15;
const LOST_HITS = 0.2;

const MESSAGES = {
  "lifetime-too-short": defineMessage({
    skill: "caching",
    word: (p: {
      box: string;
      data: string;
      ttlSeconds: number;
      missShare: number;
      bestMissShare: number;
    }): Message => ({
      what:
        p.ttlSeconds === 0
          ? `${boxSubject(p.box)} drops each copy of \`${p.data}\` at once, so every read misses.`
          : `${boxSubject(p.box)} keeps \`${p.data}\` for only ${seconds(p.ttlSeconds)}, so ${percent(p.missShare)} of the reads miss. With a longer TTL, ${percent(p.bestMissShare)} would.`,
      why: "You pay for the cache, and still do the work behind it.",
      hint: "Keep a copy for as long as the problem allows its data to be out of date.",
      lesson: "staleCache",
    }),
    headline: (p) => [`Copies in ${p.box} expire too soon`, "Too many reads miss."],
    examples: [
      { box: "Redis", data: "links", ttlSeconds: 1, missShare: 0.44, bestMissShare: 0.1 },
      { box: "Redis", data: "links", ttlSeconds: 0, missShare: 1, bestMissShare: 0.1 },
    ],
  }),
};

export const SHORT_TTLS_RULE: Rule<typeof MESSAGES> = {
  title: "A cache keeps its copies long enough to be of use",
  topic: "load",
  statement: "A cache of many keys misses more often if its copies last only a few seconds.",
  stage: "request",
  needsAllRequests: true,
  find: shortTtls,
  messages: MESSAGES,
};

/** Finds TTLs so short that a cache box misses often. In memory or a CDN, short TTLs are fine: they absorb hot keys. */
function shortTtls(blueprint: Blueprint, route: Route): Finding[] {
  const findings: Finding[] = [];
  for (const read of route.steps) {
    const { to, name, branch } = read;
    if (to.kind !== "cache" || branch === "rare" || blueprint.fallbackOf(read) === undefined)
      continue;
    const { seconds: ttlSeconds, ampleSeconds, keptHits } = ttlEffectOf(blueprint, route, read);
    if (ttlSeconds * TIMES_TOO_SHORT > ampleSeconds || keptHits > 1 - LOST_HITS) continue;
    const { hitRate } = blueprint.data(name);
    const misses = { missShare: 1 - hitRate * keptHits, bestMissShare: 1 - hitRate };
    const params = { box: to.name, data: name, ttlSeconds, ...misses };
    findings.push(gate({ rule: "lifetime-too-short", params }, read));
  }
  return findings;
}
