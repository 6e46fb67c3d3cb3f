import { cpuMs } from "./work-clock.ts";

const PROBE_MS = 300;
/** On an idle machine a thread that never waits gets over 0.95 of a core. */
const MIN_IDLE_SHARE = 0.85;

/** The share of a core that a thread gets right now: 1 on an idle machine. Blocks for 300 ms. */
export function coreShare(): number {
  const [startedMs, usedMs] = [performance.now(), cpuMs()];
  while (performance.now() - startedMs < PROBE_MS);
  const share = (cpuMs() - usedMs) / (performance.now() - startedMs);
  return share < MIN_IDLE_SHARE ? share : 1;
}
