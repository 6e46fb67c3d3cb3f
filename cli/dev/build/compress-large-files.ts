import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";

const MIN_BYTES = 50_000;

/**
 * Replaces each large file of the app or the site with `<file>.gz`, which keeps the installed package small.
 * cli/app/server/built-files.ts unpacks it, so a browser gets the original.
 */
export function compressLargeFiles(folder: string): void {
  // The licenses stay readable.
  for (const name of readdirSync(folder).filter((it) => /\.js(on)?$/.test(it))) {
    const file = join(folder, name);
    const content = readFileSync(file);
    if (content.length < MIN_BYTES) continue;
    writeFileSync(`${file}.gz`, gzipSync(content));
    rmSync(file);
  }
}
