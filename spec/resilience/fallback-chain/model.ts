/** A naive chain. It ends a timeline in which two runs call a stage after timeouts in the same ms. */
import type * as Stub from "../../../katas/resilience/fallback-chain/stub.ts";

const TIMEOUT = Symbol("timeout");

export function naiveChain(
  { scheduler, stages: given, totalMs, lastGoodMaxAgeMs = -1 }: Stub.FallbackOptions<unknown>,
  onTie: () => void,
): Stub.FallbackChain<unknown> {
  const stages = given.map((stage) => ({ ...stage }));
  let lastGood = { value: undefined as unknown, atMs: -Infinity };
  let movedOnMs = -1;

  const run = async (): Promise<Stub.Outcome<unknown>> => {
    const endMs = scheduler.now() + totalMs;
    const failures: Stub.Failure[] = [];
    for (const { name: stage, timeoutMs, call, accepts, handles } of stages) {
      const leftMs = Math.min(timeoutMs, endMs - scheduler.now());
      if (leftMs === 0) {
        failures.push({ stage, reason: "skipped" });
        continue;
      }
      if (failures.at(-1)?.reason === "timeout") {
        if (movedOnMs === scheduler.now()) onTie();
        movedOnMs = scheduler.now();
      }
      const controller = new AbortController();
      const timeout = new Promise((resolve) => scheduler.after(leftMs, () => resolve(TIMEOUT)));
      try {
        const value = await Promise.race([call(controller.signal), timeout]);
        if (value === TIMEOUT) controller.abort();
        else if (accepts?.(value) !== false) {
          if (failures.length === 0) lastGood = { value, atMs: scheduler.now() };
          return { value, source: stage, degraded: failures.length > 0, failures };
        }
        failures.push({ stage, reason: value === TIMEOUT ? "timeout" : "rejected-value" });
      } catch (error) {
        if (handles?.(error) === false) throw error;
        failures.push({ stage, reason: "error", error });
      }
    }
    if (scheduler.now() - lastGood.atMs <= lastGoodMaxAgeMs) {
      return { value: lastGood.value, source: "last-good", degraded: true, failures };
    }
    throw Object.assign(new Error(), { name: "ChainExhaustedError", failures });
  };
  return { run };
}
