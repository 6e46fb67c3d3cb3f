import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { packageVersion } from "../../katas/catalog/paths.ts";
import { readCache, writeState } from "../../files/state-file.ts";
import { keepEarned } from "./design-milestones.ts";
import type { SheetStanding } from "./sheet-standing.ts";
import { STATE } from "../../records/workspace.ts";

interface Cached {
  readonly stamp?: string;
  readonly standing?: SheetStanding;
}

/** The standing of a problem's worksheet. Cached until the file changes, since grading is too slow for `kata list`. */
export async function cachedSheet(
  workspace: string,
  system: string,
): Promise<SheetStanding | undefined> {
  const file = join(workspace, "worksheets", `${system}.md`);
  if (!existsSync(file)) return undefined;
  const { mtimeMs, size } = statSync(file);
  const stamp = `${packageVersion()} ${mtimeMs} ${size}`;
  const cacheFile = join(workspace, STATE, "cache/worksheets", `${system}.json`);
  const cached = readCache(cacheFile, { parse: (json) => json as Cached | null });
  if (cached?.stamp === stamp) return cached.standing;
  const { sheetStanding } = await import("./sheet-standing.ts");
  const standing = await sheetStanding(workspace, file);
  if (standing?.system === system) keepEarned(workspace, system, standing);
  try {
    if (existsSync(join(workspace, STATE))) writeState(cacheFile, { stamp, standing });
  } catch {
    // A read-only workspace has no cache, so it grades the worksheet each time.
  }
  return standing;
}
