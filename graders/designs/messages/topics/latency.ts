import { duration, seconds } from "../../quantity/figures.ts";
import type { Message, Messages } from "../message.ts";
import { stepText } from "../phrases.ts";

export const LATENCY = {
  "request-too-slow": (p: {
    request: string;
    ms: number;
    limitMs: number;
    box: string;
    waitMs: number;
    isAcrossRegions: boolean;
  }): Message => ({
    what: `\`${p.request}\` takes ${duration(p.ms)}, and may take ${duration(p.limitMs)}.`,
    why: p.isAcrossRegions
      ? `It waits ${duration(p.waitMs)} for ${p.box}, across regions.`
      : `It waits ${duration(p.waitMs)} for ${p.box}.`,
    hint: "Wait for less: read from a cache, prepare the answer ahead of time, or leave work to a queue.",
    lesson: "latency",
  }),
  "polls-too-seldom": (p: {
    request: string;
    delaySeconds: number;
    limitSeconds: number;
  }): Message => ({
    what: `With \`${p.request}\` polling, news waits up to ${seconds(p.delaySeconds)}, and may wait ${seconds(p.limitSeconds)}.`,
    why: "A device learns nothing between two polls.",
    hint: "Poll more often, or keep a connection open and push.",
  }),
  "step-too-late": (p: { step: string; delaySeconds: number; limitSeconds: number }): Message => ({
    what: `This request waits up to ${seconds(p.delaySeconds)} to ${stepText(p.step)}, and may wait at most ${seconds(p.limitSeconds)}.`,
    why: "Whatever arrives just after a timer has run waits for the next run.",
    hint: "Run the timer more often, or take the step at once.",
  }),
} satisfies Messages;
