import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { seconds } from "../../quantity/figures.ts";
import { sum } from "../../quantity/score.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { unlessExempt } from "../conditions/conditions.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { type Delay, delayChain } from "./delay-chain.ts";
import { lateSources } from "./late-sources.rule.ts";
import { lateSteps } from "./late-steps.rule.ts";
import { stuckWindows } from "./sliding-windows.rule.ts";
import { stalenessLimit } from "./staleness-limit.ts";
import { significantPeriods } from "./timer-delays.ts";

const MESSAGES = {
  "delays-add-up": defineMessage({
    skill: "caching",
    word: (p: {
      data: string;
      /** The delays in order. One without `cache` is a timer's period or a step's stated delay. */
      waits: readonly { seconds: number; cache?: string | undefined }[];
      limitSeconds: number;
    }): Message => ({
      what: `This request can get \`${p.data}\` from ${seconds(sum(p.waits.map((it) => it.seconds)))} ago, but the problem allows at most ${seconds(p.limitSeconds)}.`,
      why: `A change can just miss each refresh: ${p.waits.map((it) => `${seconds(it.seconds)} ${it.cache === undefined ? "for a timer" : `in ${it.cache}`}`).join(" + ")}.`,
      hint: "Shorten a `ttl`, a delay or a `loop every`, until their sum meets the limit.",
      lesson: "staleCache",
    }),
    headline: (p) => [
      "The delays add up",
      `Together they exceed the ${seconds(p.limitSeconds)} allowed.`,
    ],
    examples: [
      { data: "maps", waits: [{ seconds: 20 }, { seconds: 20, cache: "CDN" }], limitSeconds: 30 },
    ],
  }),
};

export const STACKED_DELAYS_RULE: Rule<typeof MESSAGES> = {
  title: "Timers and TTLs together meet a staleness limit",
  topic: "freshness",
  statement: "The timers and TTLs between a change and its reader add up.",
  stage: "request",
  needsAllRequests: true,
  find: stackedDelays,
  messages: MESSAGES,
};

/** Finds the first data that a request gets too late, although no single timer or TTL is to blame. */
function stackedDelays(blueprint: Blueprint, reader: Route): Finding[] {
  const chains = new Map<string, Delay[]>();
  for (const read of reader.steps.filter(({ verb }) => verb === "read")) {
    const fresh = stalenessLimit(blueprint, reader, read.name);
    if (fresh === undefined) continue;
    const limitSeconds = blueprint.value(fresh.within);
    const chain =
      chains.get(read.name) ??
      delayChain(blueprint, reader, read.name, { after: fresh.after, limitSeconds });
    chains.set(read.name, chain);
    const ageSeconds = sum(significantPeriods(chain.map((it) => it.seconds)));
    if (chain.length < 2 || ageSeconds <= limitSeconds) continue;
    const changers = fresh.after.flatMap((id) => blueprint.route(id) ?? []);
    const otherCauses = [
      ...lateSources(blueprint, reader),
      ...stuckWindows(blueprint, reader),
      ...changers.flatMap((it) => lateSteps(blueprint, it)),
    ];
    if (otherCauses.length > 0) continue;
    const waits = chain.map((it) => ({ seconds: it.seconds, cache: it.read?.to.name }));
    const params = { data: read.name, waits, limitSeconds };
    const found = [gate({ rule: "delays-add-up", params }, read)];
    const [finding] = unlessExempt(blueprint, fresh.unless, found);
    if (finding !== undefined) return [finding];
  }
  return [];
}
