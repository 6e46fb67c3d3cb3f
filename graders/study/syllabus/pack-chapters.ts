import { existsSync, readdirSync } from "node:fs";
import { checkPackFiles } from "../../katas/catalog/packs/check-pack-files.ts";
import { openPack } from "../../katas/catalog/packs/read-pack.ts";
import { chaptersDir } from "../../katas/catalog/paths.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Library, Pack } from "../../model/pack.ts";
import { isSlug } from "../../model/slug.ts";

/** The packs whose files are safe to read. `kata pack list` says what is wrong with the others. */
export function readablePacks({ packs = [] }: Library): Pack[] {
  return packs.flatMap((place) => {
    try {
      const pack = openPack(place);
      checkPackFiles(pack);
      return pack;
    } catch (error) {
      if (error instanceof KataError) return [];
      throw error;
    }
  });
}

/** The names of a collection's chapters. A chapter may have a lesson and cards, but no katas. */
export function chaptersIn(root: string): string[] {
  const folder = chaptersDir(root);
  return (existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [])
    .filter((entry) => entry.isDirectory() && isSlug(entry.name))
    .map(({ name }) => name)
    .toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
}
