import { lstatSync, mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { makeFolder } from "./make-folder.ts";
import { sleepSync } from "./sleep-sync.ts";

const POLL_MS = 20;
/** A lock is held for only a few writes. One that lasts this long was left by a dead process. */
const ABANDONED_MS = 3_000;

/** Runs a short read-modify-write of a file, excluding other kata processes. */
export function withLock<T>(file: string, change: () => T): T {
  const lock = `${file}.lock`;
  // If the lock cannot be created, the change will fail too, and with a more useful error.
  if (!acquire(lock)) return change();
  try {
    return change();
  } finally {
    rmSync(lock, { recursive: true, force: true });
  }
}

function acquire(lock: string): boolean {
  let holder: number | undefined;
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    try {
      makeFolder(dirname(lock));
      const createdAtMs = lstatSync(lock, { throwIfNoEntry: false })?.mtimeMs;
      if (createdAtMs !== holder) [holder, waitedMs] = [createdAtMs, 0];
      if (waitedMs >= ABANDONED_MS) rmSync(lock, { recursive: true, force: true });
      mkdirSync(lock);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") return false;
    }
    sleepSync(POLL_MS);
  }
}
