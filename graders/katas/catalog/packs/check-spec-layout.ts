import { existsSync } from "node:fs";
import { relative } from "node:path";
import { KataError } from "../../../model/kata-error.ts";
import type { Pack } from "../../../model/pack.ts";
import { kataPaths } from "../paths.ts";

/**
 * Reports a spec that uses the other pack format's layout, which would otherwise look missing.
 * @throws KataError `pack-layout`
 */
export function checkSpecLayout(pack: Pack, chapter: string, slug: string): void {
  const { root, namespace, format } = pack;
  const other = format === 1 ? 2 : 1;
  const { spec } = kataPaths(root, chapter, slug, pack);
  const { spec: found } = kataPaths(root, chapter, slug, { format: other });
  if (existsSync(spec) || !existsSync(found)) return;
  const file = relative(root, found);
  const why = `${file} uses the layout of formatVersion ${other}, but package.json says ${format}`;
  throw new KataError("pack-layout", { namespace, why });
}
