import { basename, dirname } from "node:path";
import {
  refuseOversized,
  findKata,
  nameOf,
  type KataOnDisk,
  type LocalRun,
} from "../../../../graders/katas/index.ts";
import { skimRecords } from "../../../../graders/records/history/records.ts";
import { refuseInRepair } from "../../../../graders/rounds/repair/repair-folder.ts";
import {
  locateAttempt,
  type Attempt,
} from "../../../../graders/records/attempts/locate-attempt.ts";
import type { CliContext } from "../../../context.ts";
import { requireTrust } from "../packs/require-trust.ts";

export interface OpenAttempt extends Attempt {
  readonly kata: KataOnDisk;
  readonly local: LocalRun;
}

/**
 * Locates an attempt that will run outside the sandbox, and asks first if it includes a pack's
 * code.
 */
export async function openAttempt(
  ctx: CliContext,
  { slug, file }: { readonly slug?: string | undefined; readonly file?: string },
  command: "test" | "debug" | "serve",
): Promise<OpenAttempt> {
  const attempt = await locateAttempt(ctx, slug, file, command);
  refuseInRepair(attempt, command);
  refuseOversized(attempt.file);
  const kata = await findKata(ctx, attempt.slug);
  // attempts/acme/lru-cache holds a pack's code, even when it is addressed as our lru-cache.
  const dir = dirname(attempt.file);
  const byFolder = `${basename(dirname(dir))}/${basename(dir)}`;
  const origins =
    skimRecords(ctx).of(byFolder).state === "new" ? [kata] : [kata, await findKata(ctx, byFolder)];
  for (const { pack } of origins) if (pack !== undefined) await requireTrust(ctx, pack, command);
  return { ...attempt, kata, local: { file: attempt.file, usualName: `${nameOf(kata.slug)}.ts` } };
}
