import { existsSync, readFileSync } from "node:fs";

/** One of the files in `COMPUTED`; undefined if the export wrote none. */
export function readComputed<Value>(file: string): Value | undefined {
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as Value) : undefined;
}
