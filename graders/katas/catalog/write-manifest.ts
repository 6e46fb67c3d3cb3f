import { readTextFile } from "../../files/read-text-file.ts";
import { replaceFile } from "../../files/replace-file.ts";
import type { KataManifest } from "../../model/kata-manifest.ts";

const LINE_WIDTH = 100;

/** Changes some fields of a kata.json and leaves the others as written. */
export function writeManifest(
  file: string,
  change: (manifest: KataManifest) => Partial<KataManifest>,
): void {
  const manifest = JSON.parse(readTextFile(file)) as KataManifest;
  replaceFile(file, formatManifest({ ...manifest, ...change(manifest) }));
}

/** Formats JSON as prettier does: an array of strings or numbers goes on one line if it fits. */
export function formatManifest(manifest: KataManifest): string {
  const text = JSON.stringify(manifest, null, 2);
  const lists = text.replace(
    /^( *)("[^"]+": )?\[\n(?: +(?:"(?:[^"\\]|\\.)*"|\d+),?\n)+ *\](,?)$/gm,
    (list) => {
      const line = list
        .replace(/\[\n +/, "[")
        .replace(/,\n +/g, ", ")
        .replace(/\n *\]/, "]");
      return line.length <= LINE_WIDTH ? line : list;
    },
  );
  return `${lists}\n`;
}
