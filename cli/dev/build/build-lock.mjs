import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const POLL_MS = 100;

/**
 * Runs a build once no other process is building. Several commands or test workers may find a page
 * missing at the same time. The lock is a file with its holder's process ID.
 * @type {(lock: string, build: () => Promise<void>, onWait: () => void) => Promise<void>}
 */
export async function withBuildLock(lock, build, onWait) {
  mkdirSync(dirname(lock), { recursive: true });
  for (let polls = 0; !acquire(lock); polls++) {
    if (polls === 0) onWait();
    await sleep(POLL_MS);
  }
  try {
    await build();
  } finally {
    rmSync(lock, { force: true });
  }
}

/** @type {(lock: string) => boolean} */
function acquire(lock) {
  if (isAbandoned(lock)) rmSync(lock, { force: true });
  try {
    writeFileSync(lock, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code === "EEXIST") return false;
    throw error;
  }
}

/** An interrupted build leaves its lock behind. @type {(lock: string) => boolean} */
function isAbandoned(lock) {
  try {
    const holder = Number(readFileSync(lock, "utf8"));
    process.kill(holder, 0);
    // In a container, each build may get the same ID.
    return holder === process.pid;
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code === "ESRCH";
  }
}
