import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Pack } from "../../model/pack.ts";

/**
 * Whether a kata's spec files are directly in `spec/<chapter>/`. Format 1 packs have this flat layout,
 * and so do local collections from that time, which declare no format.
 */
export function hasFlatLayout(
  chapterSpecDir: string,
  slug: string,
  pack: Pick<Pack, "format"> | undefined,
): boolean {
  return pack === undefined
    ? existsSync(join(chapterSpecDir, `${slug}.spec.ts`))
    : pack.format === 1;
}

/** In the flat layout katas share a folder, and each file name starts with its kata's slug. */
export function flatSpecFiles(chapterFiles: readonly string[], spec: string): string[] {
  return chapterFiles.filter((file) => file.startsWith(spec.replace(/spec\.ts$/, "")));
}
