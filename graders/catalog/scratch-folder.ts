import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { canonicalPath } from "./canonical-path.ts";

/** Makes a private temporary folder. Its path is canonical, as a worker may not follow a link to it. */
export function makeScratchFolder(purpose: string): string {
  return canonicalPath(mkdtempSync(join(tmpdir(), `kata-${purpose}-`)));
}

export function removeScratchFolder(folder: string): void {
  // On Windows, a process that was just killed holds on to its files for a moment.
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
}
