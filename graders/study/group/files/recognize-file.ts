import { closeSync, openSync, readSync, statSync } from "node:fs";
import { readInput } from "../../../files/read-input.ts";
import { decodeText, skimText } from "../../../model/decode-text.ts";
import { MAX_BYTES } from "../../../model/input-limits.ts";
import { ShareDetails } from "./share-details.ts";

/** `share` is a whole share or its main file, and may be damaged. */
export type Content = "share" | "details" | "zip" | "sheet";

const START_BYTES = 1_000;

/** What a file holds, whatever its name. Undefined for anything else, and for what cannot be read. */
export function recognizeFile(file: string): Content | undefined {
  try {
    // Skip anything but regular files, since a pipe can be read only once.
    const stats = statSync(file);
    if (!stats.isFile()) return undefined;
    const start = skimText(readStart(file));
    if (start.startsWith("PK\u0003\u0004")) return "zip";
    if (/^\W{0,3}kata[-_ ]worksheet\W{0,2}:/im.test(start)) return "sheet";
    if (!start.trimStart().startsWith("{")) return undefined;
    const json = stats.size > MAX_BYTES.share ? undefined : readObject(file);
    if (json === undefined) return /"as"\s*:[^]*"sharedAt"\s*:/.test(start) ? "share" : undefined;
    if ("as" in json && "sharedAt" in json) return "share";
    return "mocks" in json && ShareDetails.safeParse(json).success ? "details" : undefined;
  } catch {
    return undefined;
  }
}

function readStart(file: string): Uint8Array {
  const descriptor = openSync(file, "r");
  try {
    const buffer = Buffer.alloc(START_BYTES);
    return buffer.subarray(0, readSync(descriptor, buffer));
  } finally {
    closeSync(descriptor);
  }
}

function readObject(file: string): object | undefined {
  try {
    return JSON.parse(decodeText(readInput(file, MAX_BYTES.share))) as object;
  } catch {
    return undefined;
  }
}
