import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { withoutControls, replaceFile } from "../../../graders/katas/index.ts";
import type { CliContext } from "../../context.ts";
import { readKey } from "../io/read-key.ts";
import { wrap } from "../../ui/text/wrap.ts";

/**
 * Whether the user consents, either now or from an earlier answer. It prompts only on a terminal.
 * The answer is stored per user, because the workspace may be someone else's repository.
 */
export async function hasConsent(
  ctx: CliContext,
  topic: string,
  question: string,
  about = "",
): Promise<boolean> {
  if (hasSavedConsent(ctx, topic)) return true;
  if (!process.stdin.isTTY || !ctx.stderrIsTty) return false;
  ctx.stderr.write(wrap(withoutControls(`${question} [y/N] `), ctx.columns));
  const key = await readKey();
  ctx.stderr.write("\n");
  if (key !== "y") return false;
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

function consentFile({ env }: CliContext, topic: string): string {
  return join(env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "kata", topic);
}
