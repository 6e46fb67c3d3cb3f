import { closeSync, constants, openSync, readSync, statSync } from "node:fs";
import { MAX_SECONDS, formatLimit } from "../model/input-limits.ts";
import { sleepSync } from "./sleep-sync.ts";

const CHUNK_BYTES = 64 * 1024;
const POLL_MS = 5;

/**
 * Reads a file that a user named or received, or a pipe such as `<(…)`, and never more than the limit.
 * @param shownBytes the limit to name, where the caller applies a lower one to what was read
 * @throws Error of the file system, or one whose message says why the file is refused: "it is …".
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

/** How many bytes were read: 0 at the end, undefined while a pipe's writer has nothing more yet. */
function readChunk(descriptor: number, buffer: Buffer): number | undefined {
  try {
    return readSync(descriptor, buffer);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EOF") return 0; // How Windows ends a pipe.
    if (code === "EAGAIN") return undefined;
    throw error;
  }
}
