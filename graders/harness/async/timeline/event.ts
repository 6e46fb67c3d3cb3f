import { call } from "../../calls.ts";
import type { Step } from "../../scripts/step.ts";

/*
 * What the surroundings do, as steps for handwritten stories. Their names have a space, so no method
 * can have one of them.
 */

/**
 * A running call of a port resolves. The step is skipped if there is none.
 * @param pick counts from the oldest running call and wraps around; -1 is the newest
 * @param result default: what the port's effect returns, or else a new value such as "v1"
 */
export function resolve(port: string, pick = 0, ...result: [unknown?]): Step {
  return call(`resolve ${port}`, pick, ...result);
}

/** A running call of a port rejects. */
export function reject(port: string, pick = 0): Step {
  return call(`reject ${port}`, pick);
}

/** A running call of a port has its effect, but its answer is still on the way. */
export function takeEffect(port: string, pick = 0): Step {
  return call(`perform ${port}`, pick);
}

/** The next call of a port throws instead of returning a promise. */
export function throwNext(port: string): Step {
  return call(`throw ${port}`);
}

/** Time passes. A negative time steps `t.clock` back and leaves the scheduler alone. */
export function wait(ms: number): Step {
  return call("pass time", ms);
}

/** The signal of this name aborts. */
export function abort(signal: string): Step {
  return call("abort signal", signal);
}

/** Every running call resolves, oldest first, and so does every call that this starts. */
export const finishAll: Step = call("finish all");

/** Between two calls: no promise callback runs between them. */
export const sameTick: Step = call("same tick");

/** Between an event and a call: the call comes after this many microtasks, while the event takes its course. */
export function microtasksLater(count: number): Step {
  return call("microtasks later", count);
}

/** Before a call: it is made by the next caller who gets an answer, at that very moment. */
export const onNextAnswer: Step = call("on answer");
