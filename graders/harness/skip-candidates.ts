import fc from "fast-check";
import type { Guard } from "./runner.ts";
import { Violation } from "./violation.ts";

/*
 * A shrunk input may break a precondition of the statement, and a right answer would then fail on it.
 * Such a candidate is skipped. It keeps its place among the others, because a replay token counts them.
 */

const ruledOut = new WeakSet<object>();

/** Marks a candidate of which its generator cannot tell that the statement allows it. */
export function ruleOut(candidate: object): void {
  ruledOut.add(candidate);
}

export function isRuledOut(input: unknown): boolean {
  return ruledOut.has(input as object);
}

export function skippingRuledOut(guard: Guard): Guard {
  return (body, input) => {
    fc.pre(!isRuledOut(input));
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
