import { lstatSync, readFileSync, readdirSync } from "node:fs";
import type { CatalogEntry } from "../../model/kata.ts";
import type { LibraryEntry, Pack } from "../../model/pack.ts";
import { chapterDir, chaptersDir, kataPaths, packageVersion, specFiles } from "../paths.ts";
import { replaceFile } from "../replace-file.ts";

/** Raised when an entry gets other fields, or its hash is made in another way. */
const ENTRIES_VERSION = 2;

interface StoredIndex {
  /** Of all that the entries are made of: the index is fresh while it is the same. */
  readonly stamp: string;
  readonly entries: readonly CatalogEntry[];
}

/**
 * The katas of a pack, from the index that was kept when its manifests were last read; when one has
 * changed since, from the manifests.
 * @throws KataError as `checkPack`.
 */
export async function indexPack(
  pack: Pack,
  indexFile: string | undefined,
): Promise<readonly LibraryEntry[]> {
  const stamp = stampOf(pack);
  let entries = indexFile === undefined ? undefined : readStored(indexFile, stamp);
  if (entries === undefined) {
    const { checkPack } = await import("./check-pack.ts");
    const { catalogEntry } = await import("../catalog.ts");
    entries = checkPack(pack).map(catalogEntry);
    if (indexFile !== undefined) store(indexFile, { stamp, entries });
  }
  return entries.map((entry) => ({ ...entry, pack }));
}

/** Names, sizes and times of all that the entries are made of: cheap, and nothing is read. */
function stampOf(pack: Pack): string {
  const { root, namespace } = pack;
  const parts = [packageVersion(), `entries ${ENTRIES_VERSION}`, namespace];
  for (const chapter of foldersIn(chaptersDir(root))) {
    for (const slug of foldersIn(chapterDir(root, chapter))) {
      const paths = kataPaths(root, chapter, slug, pack);
      parts.push(`${chapter}/${slug}`);
      for (const file of [paths.manifest, paths.stub, ...specFiles(paths)]) {
        const stats = lstatSync(file, { throwIfNoEntry: false });
        parts.push(`${stats?.size} ${stats?.mtimeMs}`);
      }
    }
  }
  return parts.join(" ");
}

function readStored(file: string, stamp: string): readonly CatalogEntry[] | undefined {
  try {
    const stored = JSON.parse(readFileSync(file, "utf8")) as StoredIndex;
    // We wrote it from validated manifests; only a torn or stale file needs catching.
    return stored.stamp === stamp && Array.isArray(stored.entries) ? stored.entries : undefined;
  } catch {
    return undefined;
  }
}

/** Only saves time: a disk that refuses costs nothing else. */
function store(file: string, index: StoredIndex): void {
  try {
    replaceFile(file, JSON.stringify(index));
  } catch {
    // Read again next time.
  }
}

function foldersIn(dir: string): string[] {
  try {
    return readdirSync(dir, { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => name)
      .sort();
  } catch {
    return [];
  }
}
