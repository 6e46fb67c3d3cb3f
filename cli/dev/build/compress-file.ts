import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

/**
 * Replaces a large file of the app or the site with `<file>.gz`, which keeps the installed package small.
 * cli/app/server/built-files.ts unpacks it, so a browser gets the original.
 */
export function compressFile(file: string): void {
  writeFileSync(`${file}.gz`, gzipSync(readFileSync(file)));
  rmSync(file);
}
