import {
  accessSync,
  chmodSync,
  closeSync,
  constants,
  existsSync,
  linkSync,
  lstatSync,
  openSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { canonicalPath } from "./canonical-path.ts";
import { makeFolder } from "./make-folder.ts";
import { renameWithRetry } from "./rename-with-retry.ts";
import { removeAbandonedTempFiles, tempFileIn } from "./temp-files.ts";

type Content = string | Uint8Array;

/** Paths that refer to an open file descriptor, wherever the shell has redirected it. */
const OPEN_FILE = /^\/(dev\/(stdout|stderr)|(dev|proc\/\w+)\/fd\/\d+)$/;

/**
 * Writes a file atomically and creates its folder, so a crash or a full disk leaves the old
 * content. A link is replaced, not followed, because someone may have planted it in a shared
 * folder.
 * @param mode defaults to the mode of the file being replaced
 */
export function replaceFile(file: string, content: Content, mode?: number): void {
  if (isStream(file)) return writeToStream(file, content);
  withTempFile(file, content, mode, (tempFile) => renameWithRetry(tempFile, file));
}

/**
 * Like `replaceFile`, for a path that the user chose: follows links and honors write protection.
 */
export function replaceChosenFile(file: string, content: Content): void {
  // The reader of a pipe that the user named may still be starting.
  if (isStream(file)) return writeFileSync(file, content, { flag: "a" });
  const target = followLinks(file);
  if (existsSync(target)) accessSync(target, constants.W_OK);
  replaceFile(target, content);
}

/** Like `replaceFile`, but only if the file is missing or empty. @returns whether it was written */
export function createFile(file: string, content: Content): boolean {
  if (!isMissingOrEmpty(file)) return false;
  return withTempFile(file, content, undefined, (tempFile) => {
    try {
      // Unlike a rename, this fails if another process was faster.
      linkSync(tempFile, file);
    } catch {
      // It also fails if an empty file exists, or if the disk does not support hard links.
      if (!isMissingOrEmpty(file)) return false;
      renameWithRetry(tempFile, file);
    }
    return true;
  });
}

/** Whether a file is missing or empty. A full disk can leave an empty file behind. */
export function isMissingOrEmpty(file: string): boolean {
  try {
    const stats = lstatSync(file);
    return stats.isFile() && stats.size === 0;
  } catch {
    return true; // If the path is invalid, writing to it reports why.
  }
}

/** A terminal, a pipe or /dev/null is written to directly and must never be replaced. */
function isStream(file: string): boolean {
  if (OPEN_FILE.test(resolve(file))) return true;
  const stats = existsSync(file) ? statSync(file) : undefined;
  return stats !== undefined && (stats.isCharacterDevice() || stats.isFIFO());
}

/** @throws ENXIO for a pipe that nobody reads, where a plain write would wait forever */
function writeToStream(file: string, content: Content): void {
  const probe = openSync(file, constants.O_WRONLY | constants.O_NONBLOCK);
  try {
    writeFileSync(file, content, { flag: "a" });
  } finally {
    closeSync(probe);
  }
}

/** Resolves links, even to a file that does not exist yet. @throws if the links form a loop */
function followLinks(file: string): string {
  if (statSync(file, { throwIfNoEntry: false }) !== undefined) return canonicalPath(file);
  if (isMissingOrEmpty(file)) return file;
  return followLinks(resolve(canonicalPath(dirname(file)), readlinkSync(file)));
}

function withTempFile<T>(
  file: string,
  content: Content,
  mode: number | undefined,
  commit: (tempFile: string) => T,
): T {
  makeFolder(dirname(file));
  const old = lstatSync(file, { throwIfNoEntry: false });
  const keptMode = mode === undefined && old?.isFile() ? old.mode & 0o777 : undefined;
  const tempFile = tempFileIn(dirname(file));
  try {
    // Flushing is slow, so do it only when a power failure could destroy existing content.
    const flush = old !== undefined;
    writeFileSync(tempFile, content, { flag: "wx", mode: mode ?? keptMode ?? 0o666, flush });
    // The umask may have cleared some bits.
    if (keptMode !== undefined && (statSync(tempFile).mode & 0o777) !== keptMode)
      chmodSync(tempFile, keptMode);
    removeAbandonedTempFiles(tempFile);
    return commit(tempFile);
  } finally {
    rmSync(tempFile, { force: true });
  }
}
