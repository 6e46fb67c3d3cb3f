import { renameSync } from "node:fs";
import { sleepSync } from "./sleep-sync.ts";

const WAITS_MS = [10, 20, 40, 80, 160, 320, 640];
const IN_USE: ReadonlySet<unknown> = new Set(["EPERM", "EACCES", "EBUSY"]);

/** Renames a file or folder. Windows refuses while a virus scanner or an editor is reading it. */
export function renameWithRetry(from: string, to: string): void {
  for (const ms of process.platform === "win32" ? WAITS_MS : []) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (!IN_USE.has((error as NodeJS.ErrnoException).code)) throw error;
      sleepSync(ms);
    }
  }
  renameSync(from, to);
}
