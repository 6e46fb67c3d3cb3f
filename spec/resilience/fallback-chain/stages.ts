/** Builds a chain whose stages the timeline controls, and puts its outcomes into words. */
import { errorName, stringify, verbatim } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/resilience/fallback-chain/stub.ts";
import type { Setup, StageSetup } from "./inputs.ts";

type Build = (
  options: Stub.FallbackOptions<unknown>,
  onTie: () => void,
) => Stub.FallbackChain<unknown>;

export function openChain({ build }: { build: Build }, setup: Setup, t: Timeline): object {
  const { stages, onAbort, isRude, ...times } = setup;
  const port = t.port("call");
  const stageOf = (
    { timeoutMs, isPicky, handles, atOnce }: StageSetup,
    i: number,
  ): Stub.Stage<unknown> => {
    const name = `stage ${i + 1}`;
    const call = (signal: AbortSignal): unknown => {
      if (onAbort === undefined) return atOnce ?? port(name);
      if (signal.aborted) t.log(`${name} gets an aborted signal`);
      signal.addEventListener("abort", () => t.log(`the signal of ${name} aborts`));
      const answer = atOnce ?? port(name);
      return new Promise((resolve, reject) => {
        Promise.resolve(answer).then(resolve, reject);
        if (onAbort !== "works on")
          signal.addEventListener("abort", onAbort === "rejects" ? reject : resolve);
      });
    };
    return {
      name,
      timeoutMs,
      call,
      ...(isPicky && {
        accepts: (it) => (it === "garbled" ? raise("AcceptsError") : it !== "unusable"),
      }),
      ...(handles && {
        handles: () => (handles === "throws" ? raise("HandlesError") : handles === "all"),
      }),
    };
  };
  const options = { ...times, scheduler: t.scheduler, stages: stages.map(stageOf) };
  const chain = build(options, t.stop);
  if (isRude) {
    Object.assign(options, { totalMs: 1, lastGoodMaxAgeMs: 1 });
    for (const stage of options.stages.splice(0)) Object.assign(stage, { name: "?", timeoutMs: 1 });
  }

  const run = async (): Promise<unknown> => {
    try {
      const outcome = await chain.run();
      const { value, source, degraded, failures } = outcome;
      if (isRude) Reflect.set(outcome, "value", "changed by the caller");
      return verbatim(
        `${stringify(value)} from ${source}, degraded ${degraded}, ${tell(failures)}`,
      );
    } catch (error) {
      const isExhausted = errorName(error, {}) === "ChainExhaustedError";
      if (isExhausted)
        t.log(`an error has the ${tell((error as Stub.ChainExhaustedError).failures)}`);
      throw error;
    }
  };
  return { run };
}

function tell(failures: readonly Stub.Failure[]): string {
  const each = failures.map(
    ({ stage, reason, error }) =>
      `${stage}: ${reason}${error === undefined ? "" : ` (${(error as Error).message})`}`,
  );
  return `failures [${each.join(", ")}]`;
}

function raise(name: string): never {
  throw Object.assign(new Error(name), { name });
}
