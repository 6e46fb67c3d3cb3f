/** Ways to judge a rate limiter with a `tryAcquire`. */
import {
  type LimiterCall,
  limiterLaws,
  type Player,
  type Script,
  type Step,
  stringify,
  within,
} from "kata/harness";
import { type Clock, VirtualClock } from "kata/kit";
import type { Crowded } from "./inputs.ts";

export interface Decision {
  readonly allowed: boolean;
  readonly remaining: number;
  readonly retryAfterMs: number;
}

interface Limiter<Answer> {
  tryAcquire(key: string, cost?: number): Answer;
}

type Laws<Setup, Answer extends Decision> = ReturnType<typeof limiterLaws<Setup, Answer>>;
type Open<Setup> = (setup: Setup) => Player<LimiterCall | Step>;

export interface Judges<Setup, Answer extends Decision> {
  readonly laws: Laws<Setup, Answer>;
  /** For `check.model`, with the scripts of `limiterInputs` or of `edgeScripts`. */
  readonly likeNaive: { readonly subject: Open<Setup>; readonly model: Open<Setup> };
  /** Like the law, but blind to polish: how often the clock is read, and a reused decision. */
  readonly keysAreIndependent: (script: Crowded<Setup>) => void;
}

/** The fields that the rules state. A decision may have more. */
export function decisionOf({ allowed, remaining, retryAfterMs }: Decision): Decision {
  return { allowed, remaining, retryAfterMs };
}

export function limiterJudges<Setup, Answer extends Decision>(
  create: (setup: Setup, clock: Clock) => Limiter<Answer>,
  naive: (setup: Setup) => (call: LimiterCall) => Answer,
  facts: (answer: Answer) => Answer,
): Judges<Setup, Answer> {
  const laws = limiterLaws(create, facts);
  const lenient = limiterLaws((setup: Setup, clock): Limiter<Answer> => {
    const unwatched = new VirtualClock();
    const limiter = create(setup, unwatched);
    return {
      tryAcquire: (...args) => {
        unwatched.set(clock.now());
        return facts(limiter.tryAcquire(...args));
      },
    };
  }, facts);
  return {
    laws,
    likeNaive: { subject: forAnyStep(laws.play), model: forAnyStep(naive) },
    keysAreIndependent: lenient.keysAreIndependent,
  };
}

/** No key spends more than `limit` between two multiples of `windowMs`. */
export function withinAlignedWindows<Setup extends { limit: number; windowMs: number }>(
  laws: Laws<Setup, Decision>,
): (script: Script<Setup, LimiterCall>) => void {
  return (script) => {
    const { limit, windowMs } = script.setup;
    const spent = new Map<string, number>();
    for (const { key, cost, atMs } of laws.passed(script)) {
      const from = atMs - (atMs % windowMs);
      const where = `for ${stringify(key)} from ${from} ms to ${from + windowMs - 1} ms`;
      spent.set(where, (spent.get(where) ?? 0) + cost);
      within(spent.get(where) ?? 0, 0, limit, `the total cost allowed ${where}`);
    }
  };
}

function forAnyStep<Setup>(open: (setup: Setup) => Player<LimiterCall>): Open<Setup> {
  return (setup) => {
    const ask = open(setup);
    return (step) =>
      ask("at" in step ? step : { at: step.atMs!, tryAcquire: step.args as [string, number?] });
  };
}
