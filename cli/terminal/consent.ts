import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { replaceFile } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { oneKey } from "./one-key.ts";
import { withoutControls } from "./style.ts";
import { wrap } from "./wrap.ts";

/**
 * Whether the user has said yes to this, before or now. Without a terminal nobody is asked. The answer
 * is kept with the user, not in the workspace, which may be somebody else's repository.
 */
export async function hasConsent(
  ctx: CliContext,
  topic: string,
  question: string,
  about = "",
): Promise<boolean> {
  if (hasKeptConsent(ctx, topic)) return true;
  if (!process.stdin.isTTY || !ctx.stderrIsTty) return false;
  ctx.stderr.write(wrap(withoutControls(`${question} [y/N] `), ctx.columns));
  const key = await oneKey();
  ctx.stderr.write("\n");
  if (key !== "y") return false;
  try {
    keepConsent(ctx, topic, about);
  } catch {
    // Without a writable home folder, kata asks every time.
  }
  return true;
}

export function hasKeptConsent(ctx: CliContext, topic: string): boolean {
  return existsSync(consentFile(ctx, topic));
}

/** Records a yes. `about` is for whoever looks at the file. */
export function keepConsent(ctx: CliContext, topic: string, about: string): void {
  replaceFile(consentFile(ctx, topic), `${about}\n`);
}

function consentFile({ env }: CliContext, topic: string): string {
  return join(env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "kata", topic);
}
