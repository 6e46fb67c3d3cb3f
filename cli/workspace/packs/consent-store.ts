import { existsSync } from "node:fs";

import { join } from "node:path";
import { replaceFile } from "../../../graders/files/index.ts";
import type { CliContext } from "../../context.ts";
import { userStateFolder } from "../user-state.ts";

/**
 * Whether the user has consented before, or does when asked now. The answer is stored per user,
 * because the workspace may be someone else's repository.
 */
export async function obtainConsent(
  ctx: CliContext,
  topic: string,
  about: string,
  ask: () => Promise<boolean>,
): Promise<boolean> {
  if (hasSavedConsent(ctx, topic)) return true;
  if (!(await ask())) return false;
  try {
    saveConsent(ctx, topic, about);
  } catch {
    // Without a writable home folder, kata asks every time.
  }
  return true;
}

export function hasSavedConsent(ctx: CliContext, topic: string): boolean {
  return existsSync(consentFile(ctx, topic));
}

/** Records consent. `about` is a note for anyone who opens the file. */
export function saveConsent(ctx: CliContext, topic: string, about: string): void {
  replaceFile(consentFile(ctx, topic), `${about}\n`);
}

function consentFile(ctx: CliContext, topic: string): string {
  return join(userStateFolder(ctx), topic);
}
