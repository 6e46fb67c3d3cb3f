import { isUtf8 } from "node:buffer";
import { buffer } from "node:stream/consumers";
import yauzl from "yauzl";
import { type Entry, isClutter, LINK, refusedEntry, tooLarge } from "./entry.ts";

export interface Archive {
  readonly entries: readonly Entry[];
  close(): void;
}

/** Names are decoded here: yauzl would give up on the whole archive at the first bad one. */
const OPTIONS = { autoClose: false, decodeStrings: false };

/**
 * Lists a zip archive, given as a path or a buffer. Entries are inflated into memory one at a time,
 * and never beyond their declared size.
 * @throws Error if it is not a zip archive or has too many entries.
 */
export async function readZip(source: string | Buffer, maxEntries: number): Promise<Archive> {
  const zip = await (typeof source === "string"
    ? yauzl.openPromise(source, OPTIONS)
    : yauzl.fromBufferPromise(source, OPTIONS));
  try {
    if (zip.entryCount > maxEntries) throw new Error(`it has more than ${maxEntries} files`);
    const entries: Entry[] = [];
    for await (const stored of zip.eachEntry()) {
      const path = pathOf(stored);
      if (path !== "" && !path.split("/").some(isClutter)) entries.push(entryOf(zip, stored, path));
    }
    return { entries, close: () => zip.close() };
  } catch (error) {
    zip.close();
    throw error;
  }
}

function entryOf(zip: yauzl.ZipFile, stored: yauzl.Entry, path: string): Entry {
  if (yauzl.validateFileName(path) !== null || path.includes("\0"))
    return refusedEntry(path, "has a path that leads outside the archive");
  const fileType = (stored.externalFileAttributes >>> 16) & 0o170000;
  if (fileType === 0o120000) return refusedEntry(path, LINK);
  if (stored.isEncrypted()) return refusedEntry(path, "is encrypted");
  const read = async (maxBytes: number): Promise<Buffer | string> => {
    if (stored.uncompressedSize > maxBytes) return tooLarge(maxBytes);
    try {
      return await buffer(await zip.openReadStreamPromise(stored));
    } catch {
      return "is damaged in the archive";
    }
  };
  return { path, read };
}

/** Many archivers write UTF-8 names without setting the flag. */
function pathOf({ fileNameRaw, generalPurposeBitFlag, extraFields }: yauzl.Entry): string {
  const name = isUtf8(fileNameRaw)
    ? fileNameRaw.toString()
    : yauzl.getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);
  return name.replaceAll("\\", "/").replace(/^(\.\/)+/, "");
}
