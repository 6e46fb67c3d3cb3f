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

/* Elsewhere every reading starts a program, so there are fewer. */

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
 * Calls `over` once a process, which leads its group, holds more than `limitMb` of memory together with
 * what it started. Returns a function that ends the watch.
 */
export function watchMemory(
  pid: number | undefined,
  limitMb: number,
  over: () => void,
  gauge: MemoryGauge = systemGauge(),
): () => void {
  if (pid === undefined) return () => undefined;
  let isWatching = true;
  const look = async (): Promise<void> => {
    const kb = await gauge.readKb(pid);
    if (!isWatching) return;
    if (kb > limitMb * 1024) over();
    else timer.refresh();
  };
  const timer = setTimeout(() => void look(), gauge.everyMs).unref();
  return () => {
    isWatching = false;
    clearTimeout(timer);
  };
}

/** The last column of a row of tasklist, whose digits are grouped as the user's language has it. */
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
    return ""; // The process ended while we looked.
  }
}
