import { rmSync } from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { namesIn, statsOf } from "./look-up.ts";

/** Up to version 0.7.0, the name did not say who was writing. */
const TEMP_NAME = /^\.kata-[0-9a-f-]{36}(?:-(?<pid>\d+)@(?<host>\w*))?\.tmp$/;
/** No write takes this long. */
const MAX_AGE_MS = 10 * 60_000;
const MAX_HOST_CHARACTERS = 32;

const cleanedFolders = new Set<string>();

/** A path for a temporary file. It is unguessable, and names this process as its writer. */
export function tempFileIn(folder: string): string {
  return join(folder, `.kata-${crypto.randomUUID()}-${process.pid}@${thisHost()}.tmp`);
}

/**
 * Deletes the temporary files that a killed process has left. Reads each folder only once.
 * @param newFile a file that was just written. Its folder is cleaned, and its time is the disk's current time.
 */
export function removeAbandonedTempFiles(newFile: string): void {
  const folder = dirname(newFile);
  if (cleanedFolders.has(folder)) return;
  cleanedFolders.add(folder);
  const nowMs = statsOf(newFile)?.mtimeMs ?? 0;
  for (const name of namesIn(folder)) {
    const match = TEMP_NAME.exec(name);
    if (match === null) continue;
    const file = join(folder, name);
    const { pid, host } = match.groups ?? {};
    // In a shared folder, the writer may run on another machine.
    const wasKilled = host === thisHost() && hasEnded(Number(pid));
    const ageMs = nowMs - (statsOf(file)?.mtimeMs ?? nowMs);
    try {
      if (wasKilled || ageMs > MAX_AGE_MS) rmSync(file);
    } catch {
      // The file is gone already, or belongs to another user.
    }
  }
}

function thisHost(): string {
  return hostname().replaceAll(/\W/g, "").slice(0, MAX_HOST_CHARACTERS);
}

function hasEnded(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}
