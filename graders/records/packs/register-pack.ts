import type { Pack } from "../../model/pack.ts";
import { addPackRecord } from "./pack-records.ts";

/**
 * Adds a pack to the workspace that holds an attempt at one of its katas, so that the attempt can
 * be graded there. The pack may have come from `--pack` or another workspace. An existing pack with
 * that namespace is kept.
 * @throws KataError `pack-records` or `cannot-write`.
 */
export function registerPack(workspace: string, { namespace, root }: Pack): void {
  addPackRecord(workspace, { namespace, folder: root });
}
