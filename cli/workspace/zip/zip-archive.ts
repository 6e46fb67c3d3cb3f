import type { Entry } from "@zip.js/zip.js";

/* The calls to zip.js. It is loaded on first use, since most commands that could meet a zip never do. */

export interface FileToZip {
  readonly bytes: Uint8Array;
  readonly mtimeMs?: number;
  readonly executable?: boolean;
}

/**
 * Lists an archive's entries, and unpacks none. Reading an entry fails as soon as it outgrows its stated size, or if
 * its checksum is wrong.
 * @throws Error if it is not a complete zip, or if a path leads outside it
 */
export async function* zipEntries(archive: Uint8Array): AsyncGenerator<Entry> {
  const { Uint8ArrayReader, ZipReader } = await import("@zip.js/zip.js/lib/zip-core-custom.js");
  const zip = new ZipReader(new Uint8ArrayReader(archive), {
    useWebWorkers: false,
    checkCrc32: true,
    // Archivers may write a local header that differs from the directory. The checksum still covers the content.
    checkLocalDirectory: false,
  });
  yield* zip.getEntriesGenerator();
}

export async function zipFiles(
  files: Iterable<readonly [path: string, file: FileToZip]>,
): Promise<Uint8Array<ArrayBuffer>> {
  const { Uint8ArrayReader, Uint8ArrayWriter, ZipWriter } =
    await import("@zip.js/zip.js/lib/zip-core-custom.js");
  // Without data descriptors, tools that read a zip as a stream can unpack it too.
  const zip = new ZipWriter(new Uint8ArrayWriter(), {
    useWebWorkers: false,
    dataDescriptor: false,
  });
  for (const [path, { bytes, mtimeMs, executable = false }] of files) {
    // oxlint-disable-next-line no-restricted-globals -- a stored time, no clock is read
    const time = mtimeMs === undefined ? {} : { lastModDate: new Date(mtimeMs) };
    await zip.add(path, new Uint8ArrayReader(bytes), { executable, ...time });
  }
  return await zip.close();
}
