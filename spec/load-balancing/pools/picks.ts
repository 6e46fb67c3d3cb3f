/** The step `picks(n)`: n calls of `pick`, which show where a rotation stands. */
import { fail, stringify, withSteps, type Step } from "kata/harness";

export function withPicks(pool: { pick(): unknown }): object {
  return withSteps(pool, {
    picks: (count: number) => Array.from({ length: count }, () => pool.pick()),
  });
}

/** Judges each backend that a step has picked. `objection` returns what was expected instead. */
export function judgePicks(
  { method }: Step,
  answer: unknown,
  objection: (picked: string) => string | undefined,
): void {
  const picks = method === "picks" ? (answer as string[]) : method === "pick" ? [answer] : [];
  for (const [i, picked] of picks.entries()) {
    const expected = objection(picked as string);
    if (expected === undefined) continue;
    const what = method === "pick" ? "the backend" : `pick ${i + 1} of ${stringify(picks)}`;
    fail(what, expected, stringify(picked));
  }
}

/** Objects to a pick that is not one of `allowed`, or not `undefined` if there is none. */
export function unlessAmong(allowed: readonly string[], picked: unknown): string | undefined {
  if (allowed.length === 0) return picked === undefined ? undefined : "undefined";
  return allowed.includes(picked as string) ? undefined : `one of ${stringify(allowed)}`;
}
