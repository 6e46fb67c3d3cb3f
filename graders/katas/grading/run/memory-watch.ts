import { execFile } from "node:child_process";
import { win32 } from "node:path";
import { promisify } from "node:util";
import { processTree, residentKb } from "./proc-files.ts";

/** How a system reports the memory of a process. */
export interface MemoryGauge {
  readonly everyMs: number;
  readonly readKb: (pid: number) => number | Promise<number>;
}

const LINUX: MemoryGauge = {
  everyMs: 50,
  readKb: (pid) => processTree(pid).reduce((sum, each) => sum + residentKb(each), 0),
};

/* On other systems each reading starts a program, so readings are less frequent. */

export const PS: MemoryGauge = {
  everyMs: 200,
  readKb: async (leader) => {
    const sizes =
      (await outputOf("/bin/ps", ["-o", "rss=", "-g", `${leader}`])).match(/\d+/g) ?? [];
    return sizes.reduce((sum, kb) => sum + Number(kb), 0);
  },
};

const TASKLIST: MemoryGauge = {
  everyMs: 1_000,
  readKb: async (pid) => {
    const program = win32.join(process.env["SystemRoot"] ?? "C:\\Windows", "System32/tasklist.exe");
    return tasklistKb(await outputOf(program, ["/fi", `PID eq ${pid}`, "/fo", "csv", "/nh"]));
  },
};

/**
 * Calls `onExceeded` once a process group leader and its descendants use more than `limitMb` of
 * memory. Returns a function that stops watching.
 */
export function watchMemory(
  pid: number | undefined,
  limitMb: number,
  onExceeded: () => void,
  gauge: MemoryGauge = systemGauge(),
): () => void {
  if (pid === undefined) return () => undefined;
  let isWatching = true;
  const poll = async (): Promise<void> => {
    const kb = await gauge.readKb(pid);
    if (!isWatching) return;
    if (kb > limitMb * 1024) onExceeded();
    else timer.refresh();
  };
  const timer = setTimeout(() => void poll(), gauge.everyMs).unref();
  return () => {
    isWatching = false;
    clearTimeout(timer);
  };
}

/** Parses the last column of a tasklist row, whose digit grouping depends on the locale. */
export function tasklistKb(row: string): number {
  return Number(/,"([^"]*)"\s*$/.exec(row)?.[1]?.replace(/\D/g, "") ?? 0);
}

function systemGauge(): MemoryGauge {
  if (process.platform === "linux") return LINUX;
  return process.platform === "win32" ? TASKLIST : PS;
}

async function outputOf(program: string, args: readonly string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, args, { windowsHide: true })).stdout;
  } catch {
    return ""; // The process exited in the meantime.
  }
}
