import { join } from "node:path";
import { systemsInUse } from "../../../graders/designs/index.ts";
import { statsOf, warnIfDamaged } from "../../../graders/files/index.ts";
import { readIndex } from "../../../graders/katas/index.ts";
import { findWorkspace, hasAttemptFiles, inferSlug } from "../../../graders/records/index.ts";
import { readMock } from "../../../graders/rounds/index.ts";
import type { CliContext } from "../../context.ts";

/** The design whose worksheet was changed last, if the user has begun no kata here. */
export async function lastWorksheet(ctx: CliContext): Promise<string | undefined> {
  if ((await inferSlug(ctx)) !== undefined) return undefined;
  if ((await readIndex(ctx)).some(({ slug }) => hasAttemptFiles(ctx, slug))) return undefined;
  const workspace = findWorkspace(ctx.cwd);
  // A round's code is not among the attempts.
  if (warnIfDamaged(ctx, () => readMock(workspace)) !== undefined) return undefined;
  const sheets = [...systemsInUse(workspace).keys()].flatMap((slug) => {
    const stats = statsOf(join(workspace, "worksheets", `${slug}.md`));
    return stats === undefined ? [] : { slug, changedMs: stats.mtimeMs };
  });
  return sheets.toSorted((a, b) => b.changedMs - a.changedMs)[0]?.slug;
}
