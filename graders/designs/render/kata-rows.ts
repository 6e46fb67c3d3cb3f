import { readIndex } from "../../katas/catalog/read-index.ts";
import type { Library } from "../../model/pack.ts";
import type { System } from "../definition/system.ts";

export type KataRow = System["katas"][number];

/** The katas that a system recommends, without those that are missing or still drafts. */
export async function kataRows(
  library: Library,
  { katas }: Pick<System, "katas">,
): Promise<KataRow[]> {
  const index = await readIndex(library);
  const ready = new Set(index.filter(({ status }) => status !== "draft").map(({ slug }) => slug));
  return katas.filter(({ slug }) => ready.has(slug));
}
