import { lstatSync, mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { makeFolder, sleepSync } from "../../graders/index.ts";

const POLL_MS = 20;
/** A lock is held for a few writes. One that stays this long was left by a process that died. */
const ABANDONED_MS = 3_000;

/** Runs a short read-then-write of a file while no other kata process does. */
export function withLock<T>(file: string, change: () => T): T {
  const lock = `${file}.lock`;
  // Where the disk refuses the lock, it refuses the change too, and that error says more.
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
      const madeAt = lstatSync(lock, { throwIfNoEntry: false })?.mtimeMs;
      if (madeAt !== holder) [holder, waitedMs] = [madeAt, 0];
      if (waitedMs >= ABANDONED_MS) rmSync(lock, { recursive: true, force: true });
      mkdirSync(lock);
      return true;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") return false;
    }
    sleepSync(POLL_MS);
  }
}
