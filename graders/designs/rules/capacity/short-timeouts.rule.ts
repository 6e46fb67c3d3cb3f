import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { timeoutSecondsOf } from "../../calculate/timeouts.ts";
import { usualTimesOf } from "../../calculate/usual-times.ts";
import { duration } from "../../quantity/figures.ts";
import type { Message } from "../../text/message.ts";
import { type Finding, gate } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import { boxSubject } from "../../text/box-subject.ts";

/** How many times faster real machines may be than kata's round numbers. */
const MAX_SPEEDUP = 3;

const CONSEQUENCES: Readonly<Record<string, string>> = {
  skip: "The request carries on, but never with the result of this step.",
  fallback: "The fallback is meant for a bad day, but here it serves nearly every request.",
  retry: "Each retry times out too, and only adds load.",
};

const MESSAGES = {
  "timeout-too-short": defineMessage({
    skill: "retries",
    word: (p: {
      from: string;
      box: string;
      timeoutMs: number;
      usualMs: number;
      fail?: string | undefined;
    }): Message => ({
      what: `${boxSubject(p.from)} gives up on ${p.box} after ${duration(p.timeoutMs)}, but this step usually takes ${duration(p.usualMs)}.`,
      why: CONSEQUENCES[p.fail ?? ""] ?? "The step times out even when nothing is wrong.",
      hint: "Set the timeout above the time that a healthy call takes, or do not wait for the slow part.",
      lesson: "timeouts",
    }),
    headline: (p) => [
      `Calls from ${p.from} time out`,
      `They give up on ${p.box} even when nothing is wrong.`,
    ],
    examples: [
      { from: "API", box: "Bank", timeoutMs: 500, usualMs: 2_000 },
      { from: "API", box: "Ranker", timeoutMs: 20, usualMs: 55, fail: "fallback" },
    ],
  }),
};

export const SHORT_TIMEOUTS_RULE: Rule<typeof MESSAGES> = {
  title: "A timeout leaves its step time to succeed",
  topic: "failover",
  stage: "request",
  find: shortTimeouts,
  messages: MESSAGES,
};

function shortTimeouts(blueprint: Blueprint, route: Route): Finding[] {
  // Skip deliveries and held connections, whose timeouts do not limit the wait for a response.
  const limited = route.steps.filter(
    (step) =>
      !["deliver", "hold"].includes(step.verb) && timeoutSecondsOf(blueprint, step) !== undefined,
  );
  if (limited.length === 0) return [];
  const leastTimes = usualTimesOf(blueprint, route, MAX_SPEEDUP);
  const findings: Finding[] = [];
  for (const step of limited) {
    const timeoutMs = 1_000 * (timeoutSecondsOf(blueprint, step) ?? Infinity);
    // Equal times may differ by a rounding error.
    if (timeoutMs >= 0.999 * (leastTimes.get(step) ?? 0)) continue;
    const usualMs = usualTimesOf(blueprint, route).get(step) ?? 0;
    const { from, to, attributes } = step;
    const box = step.verb === "work" ? `\`${step.name}\`` : to.name;
    const params = { from: from.name, box, timeoutMs, usualMs, fail: attributes.fail };
    findings.push(gate({ rule: "timeout-too-short", params }, step));
  }
  return findings;
}
