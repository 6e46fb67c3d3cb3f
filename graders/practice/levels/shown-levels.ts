import { readLevels } from "../../content/catalog/levels/read-levels.ts";
import type { KataOnDisk } from "../../content/catalog/read-index.ts";
import type { Context } from "../../content/model/context.ts";
import { readRecords } from "../record/records.ts";
import { statementUpTo } from "./level-statement.ts";
import { openLevel } from "./open-level.ts";

/** The statement up to the open level; undefined if the attempt covers the whole kata. */
export function shownLevels(
  ctx: Context,
  kata: Pick<KataOnDisk, "slug" | "paths">,
): string | undefined {
  const levels = readLevels(kata.paths);
  if (levels.length === 0) return undefined;
  const isNew = readRecords(ctx).of(kata.slug).attempts.length === 0;
  const level = isNew ? 1 : openLevel(ctx, kata)?.level;
  return level === undefined ? undefined : statementUpTo(kata, levels, level);
}
