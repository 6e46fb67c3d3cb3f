import { chmodSync, mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Gives a run of the tests a temporary folder of its own, and takes it away at the end. */
export function setup(): () => Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kata-tests-"));
  // Some tests do as another user does.
  chmodSync(folder, 0o1777);
  process.env["TMPDIR"] = folder;
  // No test may find the developer's connection to a model.
  process.env["XDG_STATE_HOME"] = join(folder, "state");
  // This takes seconds, during which vitest must still hear from its last worker.
  return () => rm(folder, { recursive: true, force: true, maxRetries: 20 });
}
