/** Plays scripted runs on a retrier in virtual time, and records what happens. */
import type { Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/resilience/retry-backoff/stub.ts";

export interface Attempt {
  readonly takesMs: number;
  /** "throws" is synchronous; "fails for good" is not retryable. */
  readonly ends: "succeeds" | "fails" | "throws" | "fails for good";
  /** What `random.next()` returns after this attempt. */
  readonly random: number;
  readonly retryAfterMs?: number | undefined;
}

export interface Run {
  readonly atMs: number;
  readonly deadlineAtMs?: number;
  /** The last one repeats. */
  readonly attempts: readonly Attempt[];
}

export interface Scenario {
  readonly options: Pick<Stub.RetryOptions, "maxAttempts" | "baseMs" | "capMs">;
  readonly budget?: Stub.RetryBudgetOptions;
  readonly runs: readonly Run[];
  readonly caller?: "overwrites its options after passing them";
}

export type Happening = { readonly atMs: number; readonly run: number } & (
  | { readonly is: "call" }
  | { readonly is: "move"; readonly text: string }
  | { readonly is: "end"; readonly number: number; readonly attempt: Attempt }
);

export interface Recording {
  readonly happenings: readonly Happening[];
  readonly tokensMilli: number | undefined;
  readonly mostDraws: number;
  /** When the last timer of any kind fired. */
  readonly endMs: number;
}

export async function record(
  { Retrier, RetryBudget }: typeof Stub,
  scenario: Scenario,
  { scheduler, idle }: Stage,
): Promise<Recording> {
  const happenings: Happening[] = [];
  const failures = new Map<unknown, Attempt>();
  let [drawn, draws, mostDraws] = [0, 0, 0];
  const random = {
    next(): number {
      mostDraws = Math.max(mostDraws, (draws += 1));
      return drawn;
    },
  };
  const limits = scenario.budget && { ...scenario.budget };
  const budget = limits && new RetryBudget(limits);
  const options = { ...scenario.options, scheduler, random, ...(budget && { budget }) };
  const retrier = new Retrier(options);
  if (scenario.caller) {
    Object.assign(options, { maxAttempts: 1, baseMs: 77, capMs: 77 });
    Object.assign(limits ?? {}, { maxTokens: 77, creditMilli: 77 });
  }

  const start = async ({ attempts, deadlineAtMs }: Run, run: number): Promise<void> => {
    const move = (text: string): void => {
      happenings.push({ atMs: scheduler.now(), run, is: "move", text });
    };
    let made = 0;
    const operation = (given: number): Promise<string> => {
      const number = (made += 1);
      move(`starts attempt ${given}`);
      // Ends a run that would never give up.
      if (number > scenario.options.maxAttempts) return new Promise(() => {});
      const attempt = attempts[number - 1] ?? attempts.at(-1)!;
      const end = (): string => {
        happenings.push({ atMs: scheduler.now(), run, is: "end", number, attempt });
        [drawn, draws] = [attempt.random, 0];
        if (attempt.ends === "succeeds") return `the value of attempt ${number}`;
        // No kind of error is special.
        const error = new (number % 3 === 0 ? TypeError : Error)(`the error of attempt ${number}`);
        if (number % 3 === 2) error.name = "AbortError";
        failures.set(error, attempt);
        throw error;
      };
      if (attempt.ends === "throws") end();
      return new Promise<void>((resolve) => scheduler.after(attempt.takesMs, resolve)).then(end);
    };
    const call = {
      ...(deadlineAtMs !== undefined && { deadlineAtMs }),
      ...(attempts.some(({ ends }) => ends === "fails for good") && {
        isRetryable: (error: unknown) => failures.get(error)?.ends !== "fails for good",
      }),
      ...(attempts.some((attempt) => "retryAfterMs" in attempt) && {
        retryAfterMs: (error: unknown) => failures.get(error)?.retryAfterMs,
      }),
    };
    happenings.push({ atMs: scheduler.now(), run, is: "call" });
    try {
      const result =
        Object.keys(call).length > 0 ? retrier.run(operation, call) : retrier.run(operation);
      if (scenario.caller) Object.assign(call, { deadlineAtMs: 0 });
      move(`resolves with ${await result}`);
    } catch (error) {
      move(`rejects with ${failures.has(error) ? (error as Error).message : String(error)}`);
    }
  };
  for (const [i, run] of scenario.runs.entries())
    scheduler.after(run.atMs, () => void start(run, i));
  await idle();
  return { happenings, tokensMilli: budget?.tokensMilli, mostDraws, endMs: scheduler.now() };
}
