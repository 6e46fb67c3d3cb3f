/** Follows a recording. After each call or end of an attempt, the rules say what that run does next. */
import { equal, holds } from "kata/harness";
import type { Attempt, Recording, Scenario } from "./driver.ts";

export function judge(scenario: Scenario, recording: Recording, story: string[]): void {
  const { options, budget, runs } = scenario;
  const fullMilli = 1_000 * (budget?.maxTokens ?? 0);
  let tokensMilli = fullMilli;
  const owed = new Map<number, { move: string; why: string }>();

  const follow = (
    atMs: number,
    run: number,
    number: number,
    attempt: Attempt,
  ): [string, string] => {
    if (attempt.ends === "succeeds") {
      tokensMilli = Math.min(tokensMilli + (budget?.creditMilli ?? 0), fullMilli);
      return [`resolves with the value of attempt ${number} at ${atMs} ms`, ""];
    }
    const rejects = `rejects with the error of attempt ${number} at ${atMs} ms`;
    if (attempt.ends === "fails for good") return [rejects, "it is not retryable"];
    tokensMilli = Math.max(tokensMilli - 1_000, 0);
    if (number === options.maxAttempts) return [rejects, `maxAttempts is ${number}`];
    if (budget && tokensMilli <= fullMilli / 2) {
      return [rejects, `${tokensMilli / 1_000} of ${budget.maxTokens} tokens are left`];
    }
    const doubled = BigInt(options.baseMs) << BigInt(number - 1);
    const ceilingMs = doubled < options.capMs ? Number(doubled) : options.capMs;
    let startMs = atMs + Math.floor(attempt.random * (ceilingMs + 1));
    const { retryAfterMs = Number.NaN } = attempt;
    if (Number.isFinite(retryAfterMs)) startMs = Math.max(startMs, atMs + Math.ceil(retryAfterMs));
    if (startMs >= (runs[run]?.deadlineAtMs ?? Infinity)) {
      return [rejects, `a retry at ${startMs} ms would miss the deadline`];
    }
    return [`starts attempt ${number + 1} at ${startMs} ms`, `the ceiling is ${ceilingMs} ms`];
  };
  const demand = (run: number, actual: string): void => {
    const { move, why } = owed.get(run) ?? { move: "nothing", why: "" };
    holds(
      actual === move,
      `what run ${run + 1} does next`,
      why ? `${move} (${why})` : move,
      actual,
    );
    owed.delete(run);
  };

  for (const happening of recording.happenings) {
    const { atMs, run } = happening;
    const tell = (text: string): number => story.push(`at ${atMs} ms: run ${run + 1} ${text}`);
    if (happening.is === "call") {
      const deadlineAtMs = runs[run]?.deadlineAtMs;
      tell(deadlineAtMs === undefined ? "begins" : `begins, with a deadline at ${deadlineAtMs} ms`);
      owed.set(run, { move: `starts attempt 1 at ${atMs} ms`, why: "" });
    } else if (happening.is === "move") {
      demand(run, `${happening.text} at ${atMs} ms`);
      tell(happening.text);
    } else {
      tell(`sees that attempt ${happening.number} ${describe(happening.attempt)}`);
      const [move, why] = follow(atMs, run, happening.number, happening.attempt);
      owed.set(run, { move, why });
    }
  }
  for (const run of owed.keys()) demand(run, "nothing");
  if (budget) equal(recording.tokensMilli, tokensMilli, "tokensMilli at the end");
}

function describe({ ends, random, retryAfterMs }: Attempt): string {
  if (ends === "succeeds" || ends === "fails for good") return ends;
  const asks = retryAfterMs === undefined ? "" : `, retryAfterMs ${retryAfterMs}`;
  return `${ends === "throws" ? "throws synchronously" : ends} (random ${random}${asks})`;
}
