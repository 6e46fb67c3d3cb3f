import { join, resolve } from "node:path";
import { KataError, type PackPlace, readPack } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";
import { warnIfDamaged } from "../workspace/state-file.ts";
import { STATE, findWorkspace } from "../workspace/workspace.ts";
import { folderOf, sourceOf } from "./locate-pack.ts";
import { readPackRecords } from "./pack-records.ts";

/**
 * The packs that a command can use: those of `--pack`, which come first and stand in for one of the
 * same namespace that was added, then those of the workspace.
 * @throws KataError `pack-missing`, `pack-manifest`, `pack-too-new` or `pack-clash` for `--pack`.
 */
export function resolvePacks(
  ctx: Pick<CliContext, "cwd" | "stderr">,
  given: readonly string[],
): PackPlace[] {
  const workspace = findWorkspace(ctx.cwd);
  const shelf: PackPlace[] = [];
  for (const source of given) {
    const { namespace, root } = readPack(resolve(ctx.cwd, source), source);
    const other = shelf.find((place) => place.namespace === namespace);
    if (other !== undefined) {
      const why = `both ${other.source} and ${source} use that name`;
      throw new KataError("pack-clash", {
        what: namespace,
        why,
        next: "Pass only one of them with --pack.",
      });
    }
    shelf.push({ namespace, dir: root, source, given: true, indexFile: undefined });
  }
  for (const record of warnIfDamaged(ctx, () => readPackRecords(workspace)) ?? []) {
    const { namespace } = record;
    if (shelf.some((place) => place.namespace === namespace)) continue;
    const dir = folderOf(workspace, record);
    const indexFile = join(workspace, STATE, "cache", "packs", `${namespace}.json`);
    shelf.push({ namespace, dir, source: sourceOf(record), given: false, indexFile });
  }
  return shelf;
}
