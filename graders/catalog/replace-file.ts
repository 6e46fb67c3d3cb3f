import {
  accessSync,
  chmodSync,
  constants,
  existsSync,
  linkSync,
  lstatSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { canonicalPath } from "./canonical-path.ts";
import { makeFolder } from "./make-folder.ts";
import { renameWithRetry } from "./rename-with-retry.ts";

type Content = string | Uint8Array;

/** Names of a file that the process has open, whatever the shell has redirected it to. */
const OPEN_FILE = /^\/(dev\/(stdout|stderr)|(dev|proc\/\w+)\/fd\/\d+)$/;

/**
 * Writes a file whole or not at all, and creates its folder: a crash or a full disk leaves the old
 * content. A link is replaced, not followed, as somebody may have planted it in a shared folder.
 * @param mode by default, that of the file it replaces
 */
export function replaceFile(file: string, content: Content, mode?: number): void {
  if (isStream(file)) return writeFileSync(file, content, { flag: "a" });
  withDraft(file, content, mode, (draft) => renameWithRetry(draft, file));
}

/** Like `replaceFile`, for a path that the user chose: their link and their write protection count. */
export function replaceChosenFile(file: string, content: Content): void {
  const target = isStream(file) ? file : followLinks(file);
  if (existsSync(target)) accessSync(target, constants.W_OK);
  replaceFile(target, content);
}

/** Like `replaceFile`, but only where the place is vacant. @returns whether it was */
export function createFile(file: string, content: Content): boolean {
  if (!isVacant(file)) return false;
  return withDraft(file, content, undefined, (draft) => {
    try {
      // Unlike a rename, this fails if another process was faster.
      linkSync(draft, file);
    } catch {
      // Or else an empty file is there, or the disk has no hard links.
      if (!isVacant(file)) return false;
      renameWithRetry(draft, file);
    }
    return true;
  });
}

/** Whether nothing is there, or only an empty file, such as a full disk leaves behind. */
export function isVacant(file: string): boolean {
  try {
    const stats = lstatSync(file);
    return stats.isFile() && stats.size === 0;
  } catch {
    return true; // If the place cannot exist, writing there says why.
  }
}

/** A terminal, a pipe or /dev/null takes what is written, and must never be replaced. */
function isStream(file: string): boolean {
  if (OPEN_FILE.test(resolve(file))) return true;
  const stats = existsSync(file) ? statSync(file) : undefined;
  return stats !== undefined && (stats.isCharacterDevice() || stats.isFIFO());
}

/** Also to a file that does not exist yet. @throws for a loop of links */
function followLinks(file: string): string {
  if (statSync(file, { throwIfNoEntry: false }) !== undefined) return canonicalPath(file);
  if (isVacant(file)) return file;
  return followLinks(resolve(canonicalPath(dirname(file)), readlinkSync(file)));
}

function withDraft<T>(
  file: string,
  content: Content,
  mode: number | undefined,
  place: (draft: string) => T,
): T {
  makeFolder(dirname(file));
  const old = lstatSync(file, { throwIfNoEntry: false });
  const keptMode = mode === undefined && old?.isFile() ? old.mode & 0o777 : undefined;
  // Nobody can guess this name, and it fits however long the file's own name is.
  const draft = join(dirname(file), `.kata-${crypto.randomUUID()}.tmp`);
  try {
    // Waiting for the disk is slow, so it is done only where a power cut could cost old content.
    const flush = old !== undefined;
    writeFileSync(draft, content, { flag: "wx", mode: mode ?? keptMode ?? 0o666, flush });
    // The umask may have taken bits away.
    if (keptMode !== undefined && (statSync(draft).mode & 0o777) !== keptMode)
      chmodSync(draft, keptMode);
    return place(draft);
  } finally {
    rmSync(draft, { force: true });
  }
}
