import { duration, seconds } from "../../quantity/figures.ts";
import type { Message, Messages } from "../../text/message.ts";
import { capitalized, stepText, theRequest } from "../../text/phrases.ts";

export const LATENCY = {
  "request-too-slow": (p: {
    request: string;
    ms: number;
    limitMs: number;
    box: string;
    waitMs: number;
    isAcrossRegions: boolean;
  }): Message => ({
    what: `${capitalized(theRequest(p.request))} takes ${duration(p.ms)}, but its time limit is ${duration(p.limitMs)}.`,
    why: p.isAcrossRegions
      ? `It spends ${duration(p.waitMs)} of that waiting for ${p.box}, which involves another region.`
      : `It spends ${duration(p.waitMs)} of that waiting for ${p.box}.`,
    hint: "Do less while the caller waits: read from a cache, prepare the response ahead of time, or move work to a queue.",
    lesson: "latency",
  }),
  "polls-too-seldom": (p: {
    request: string;
    delaySeconds: number;
    limitSeconds: number;
  }): Message => ({
    what: `Because ${theRequest(p.request)} polls, an update can take up to ${seconds(p.delaySeconds)} to reach a device. The task allows at most ${seconds(p.limitSeconds)}.`,
    why: "A device learns nothing between two polls.",
    hint: "Poll more often, or keep a connection open and push each update through it.",
  }),
  "step-too-late": (p: { step: string; delaySeconds: number; limitSeconds: number }): Message => ({
    what: `This request can take up to ${seconds(p.delaySeconds)} to ${stepText(p.step)}, but the task allows at most ${seconds(p.limitSeconds)}.`,
    why: "The step runs on a timer, so work that arrives just after one run has to wait for the next.",
    hint: "Run the timer more often, or do the step right away.",
  }),
} satisfies Messages;
