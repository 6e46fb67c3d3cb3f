import { readdirSync, readFileSync } from "node:fs";

/* Reads process data from Linux's /proc. A worker may be wrapped, so its descendants count too. */

/** How long one thread has run, and how long it has waited for a core. */
export interface ThreadTime {
  readonly runMs: number;
  readonly waitMs: number;
}

/** Keyed by thread ID. Empty on other systems, and if the kernel has no scheduler statistics. */
export function threadTimes(pids: readonly number[]): Map<string, ThreadTime> {
  const times = new Map<string, ThreadTime>();
  for (const pid of pids) {
    for (const thread of threadsOf(pid)) {
      const fields = read(`/proc/${pid}/task/${thread}/schedstat`).split(" ").map(Number);
      const [runNs = 0, waitNs = 0] = fields;
      if (runNs > 0) times.set(thread, { runMs: runNs / 1e6, waitMs: waitNs / 1e6 });
    }
  }
  return times;
}

export function residentKb(pid: number): number {
  return Number(/^VmRSS:\s+(\d+) kB/m.exec(read(`/proc/${pid}/status`))?.[1] ?? 0);
}

/** A process and its descendants. */
export function processTree(pid: number): number[] {
  const children = read(`/proc/${pid}/task/${pid}/children`).match(/\d+/g) ?? [];
  return [pid, ...children.flatMap((child) => processTree(Number(child)))];
}

function threadsOf(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/task`);
  } catch {
    return [];
  }
}

function read(file: string): string {
  try {
    return readFileSync(file, "utf8");
  } catch {
    return ""; // The process exited in the meantime.
  }
}
