import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { canonicalPath } from "./canonical-path.ts";

/**
 * Creates a private temporary folder. Returns its real path, because a worker may not follow links.
 */
export function makeScratchFolder(purpose: string): string {
  return canonicalPath(mkdtempSync(join(tmpdir(), `kata-${purpose}-`)));
}

export function removeScratchFolder(folder: string): void {
  // On Windows, a process that was just killed holds on to its files for a moment.
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
