/** Turns the steps of a timeline into calls of `hedge`. Each attempt is a call of the port `attempt`. */
import { stringify, verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/resilience/hedged-requests/stub.ts";
import type { Setup } from "./inputs.ts";

export function openHedge(
  it: Pick<typeof Stub, "hedge">,
  { delayMs, caller }: Setup,
  t: Timeline,
  { showsAborts = false } = {},
): object {
  const port = t.port<string[], unknown>("attempt", { effect: () => ({}) });
  // Values and errors are known by identity, so that a copy shows.
  const names = new Map<unknown, string>();
  const named = <T>(thing: T, name: string): T => (thing && names.set(thing, name), thing);
  const nameOf = (thing: unknown): string => names.get(thing) ?? stringify(thing);

  async function hedge(id: string, [...replicas]: string[], grants?: boolean[]): Promise<unknown> {
    let [launched, takes, isSettled] = [0, 0, false];
    const attempt = (replica: string, signal: AbortSignal): unknown => {
      const label = `attempt("${id}", ${stringify(replica)})`;
      launched += 1;
      if (signal.aborted) t.log(`${label} gets an aborted signal`);
      if (showsAborts) signal.addEventListener("abort", () => t.log(`${label} is aborted`));
      const succeed = (value: unknown): unknown => named(value, `the value of ${label}`);
      const fail = (error: unknown): never => {
        throw named(error, `the error of ${label}`);
      };
      if (replica === "throws" || replica === "returns") {
        t.log(`${label} ${replica} synchronously`);
        return replica === "throws" ? fail(new Error("down")) : succeed({});
      }
      return new Promise((resolve, reject) => {
        port(id, replica).then(resolve, reject);
        if (replica === "rejects on abort") signal.addEventListener("abort", reject);
      }).then(succeed, fail);
    };
    const budget = grants && {
      onRequest: () => t.log(`${id} calls onRequest()${launched > 0 ? " after an attempt" : ""}`),
      tryTake: () => {
        const isGranted = grants[takes++ % grants.length]!;
        t.log(`${id} calls tryTake(), which returns ${isGranted}`);
        return isGranted;
      },
    };
    const scheduler: Stub.Scheduler = {
      now: () => t.scheduler.now(),
      // A timer that is left over is a matter of cleanup.
      after: (ms, callback) => t.scheduler.after(ms, () => isSettled || callback()),
    };
    const isFatal = (error: unknown): boolean => nameOf(error).includes('"fatal"');
    const options = {
      scheduler,
      delayMs,
      ...(budget && { budget }),
      ...(replicas.includes("fatal") && { isFatal }),
    };
    try {
      const given = stringify(replicas);
      const answer = it.hedge(replicas, attempt, options);
      if (caller && stringify(replicas) !== given) t.log(`${id} changes the caller's list`);
      if (caller) Object.assign(options, { delayMs: 1, replicas: replicas.fill("overwritten") });
      const { value, replica, launched: count } = await answer;
      return verbatim(`${nameOf(value)}, replica ${stringify(replica)}, launched ${count}`);
    } catch (error) {
      if (!(error instanceof AggregateError))
        throw names.has(error) ? verbatim(nameOf(error)) : error;
      throw verbatim(`AggregateError [${error.errors.map(nameOf).join(", ")}]`) as unknown as Error;
    } finally {
      isSettled = true;
    }
  }

  return { hedge };
}
