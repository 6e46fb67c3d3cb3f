import fc from "fast-check";
import type { Guard } from "./runner.ts";
import { Violation } from "./violation.ts";

/*
 * A shrunk input may break a precondition of the statement, and a right answer would then fail on it.
 * Such a candidate is skipped. It keeps its place among the others, because a replay token counts them.
 */

/** How many shrinkers are paused at a candidate that they ruled out. */
let ruledOutCount = 0;

/**
 * Yields a candidate of which its generator cannot tell that the statement allows it. fast-check runs each
 * candidate before it asks for the next, so the mark holds however a spec wraps or maps the candidate.
 * An old token may shrink the candidate further: this shrinker then stays paused, and the mark stays too.
 */
export function* ruledOut<T>(candidate: T): Generator<T> {
  ruledOutCount += 1;
  yield candidate;
  ruledOutCount -= 1;
}

/** Whether the candidate that fast-check took last is ruled out. */
export function isRuledOut(): boolean {
  return ruledOutCount > 0;
}

/** Call it before a search, because an earlier search may have ended at a candidate that is ruled out. */
export function forgetRuledOut(): void {
  ruledOutCount = 0;
}

export function skippingRuledOut(guard: Guard): Guard {
  return (body, input) => {
    fc.pre(!isRuledOut());
    return guard(body, input);
  };
}

/**
 * Skips a candidate that ends in an exception other than that of the first failure. A model, a referee
 * or the subject's own validation has then refused the input, which says nothing about the bug.
 */
export function skippingNewExceptions(guard: Guard, firstError: unknown): Guard {
  const rethrowOrSkip = (error: unknown): never => {
    fc.pre(error instanceof Violation || kindOf(error) === kindOf(firstError));
    throw error;
  };
  return <T>(body: () => T, input: unknown): T => {
    try {
      const result = guard(body, input);
      return result instanceof Promise ? (result.catch(rethrowOrSkip) as T) : result;
    } catch (error) {
      return rethrowOrSkip(error);
    }
  };
}

/** The harness wraps what a step or a handler throws, so the cause counts too. */
function kindOf(error: unknown): string {
  if (!(error instanceof Error)) return typeof error;
  return error.cause instanceof Error ? `${error.name} ${error.cause.name}` : error.name;
}
