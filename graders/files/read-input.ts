import { closeSync, constants, openSync, readSync, statSync } from "node:fs";
import { MAX_SECONDS, formatLimit } from "../model/input-limits.ts";
import { sleepSync } from "./sleep-sync.ts";

const CHUNK_BYTES = 64 * 1024;
const POLL_MS = 5;

/**
 * Reads up to `maxBytes` from a file that a user named or received, or from a pipe such as `<(…)`.
 * @param shownBytes the limit to report, if the caller applies a lower one afterwards
 * @throws Error from the file system, or one that says why the file is refused: "it is …".
 */
export function readInput(file: string, maxBytes: number, shownBytes: number = maxBytes): Buffer {
  const tooLarge = (): Error => new Error(`it is larger than ${formatLimit(shownBytes)}`);
  const stats = statSync(file);
  if (stats.isDirectory()) throw new Error("it is a folder");
  if (!stats.isFile() && !stats.isFIFO()) throw new Error("it is not a regular file");
  if (stats.size > maxBytes) throw tooLarge();
  // Opening a pipe would otherwise wait for a writer, perhaps forever.
  const descriptor = openSync(file, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
    const chunks: Buffer[] = [];
    let [totalBytes, waitedMs] = [0, 0];
    // A pipe has no size, and a file may grow.
    while (totalBytes <= maxBytes) {
      const count = readChunk(descriptor, buffer);
      if (count === 0) return Buffer.concat(chunks);
      if (count !== undefined) {
        chunks.push(Buffer.from(buffer.subarray(0, count)));
        totalBytes += count;
      } else if (waitedMs < MAX_SECONDS.pipe * 1000) {
        sleepSync(POLL_MS);
        waitedMs += POLL_MS;
      } else throw new Error(`it is a pipe that did not end within ${MAX_SECONDS.pipe} s`);
    }
    throw tooLarge();
  } finally {
    closeSync(descriptor);
  }
}

/** The number of bytes read: 0 at the end, or undefined if a pipe has no data yet. */
function readChunk(descriptor: number, buffer: Buffer): number | undefined {
  try {
    return readSync(descriptor, buffer);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EOF") return 0; // This is how Windows signals the end of a pipe.
    if (code === "EAGAIN") return undefined;
    throw error;
  }
}
