/**
 * A computation that yields each promise that it waits for. Unlike an async function, it does not
 * pause unless it has one. A synchronous budget is therefore measured in one piece, and the promises
 * that its calls leave behind do not run in between and change its structure.
 */
export type Steps<Result> = Generator<Promise<unknown>, Result, unknown>;

/** Runs the steps to their end, and resumes each with the value of its promise. */
export async function runSteps<Result>(steps: Steps<Result>): Promise<Result> {
  let step = steps.next();
  while (step.done !== true) step = steps.next(await step.value);
  return step.value;
}
