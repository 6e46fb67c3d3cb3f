import { readLevels } from "../../../katas/catalog/levels/read-levels.ts";
import type { KataOnDisk } from "../../../katas/catalog/read-index.ts";
import type { Context } from "../../../model/context.ts";
import { readRecords } from "../../history/records.ts";
import { statementUpTo } from "./level-statement.ts";
import { openLevel } from "./open-level.ts";

/** The statement up to the open level; undefined if the attempt covers the whole kata. */
export function shownLevels(
  ctx: Context,
  kata: Pick<KataOnDisk, "slug" | "paths">,
): string | undefined {
  const level = shownLevel(ctx, kata);
  return level === undefined ? undefined : statementUpTo(kata, readLevels(kata.paths), level);
}

/** The last level that the user may see; undefined for the whole kata. */
export function shownLevel(
  ctx: Context,
  kata: Pick<KataOnDisk, "slug" | "paths">,
): number | undefined {
  if (readLevels(kata.paths).length === 0) return undefined;
  const isNew = readRecords(ctx).of(kata.slug).attempts.length === 0;
  return isNew ? 1 : openLevel(ctx, kata)?.level;
}
