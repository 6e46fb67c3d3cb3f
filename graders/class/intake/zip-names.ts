import { isUtf8 } from "node:buffer";
import yauzl from "yauzl";
import { decodeLossy } from "../../model/decode-text.ts";

export interface ZipName {
  readonly stored: yauzl.Entry;
  /** With forward slashes. */
  readonly path: string;
  /** True if the encoding is unknown, so the name was decoded as code page 437, the zip default. */
  readonly isGuessed: boolean;
}

const UTF8_FLAG = 0x800;
/**
 * Matches a byte that is certainly a backslash. In Shift JIS, GBK and Big5, the same byte also ends some characters.
 */
const CERTAIN_BACKSLASH = /(?<![\x80-\xFF])\\/;

/** Decodes an archive's file names. @param encoding the encoding of names that are not in Unicode */
export function zipNames(entries: readonly yauzl.Entry[], encoding?: string): ZipName[] {
  const hasBackslashPaths = entries.some(({ fileNameRaw }) =>
    CERTAIN_BACKSLASH.test(fileNameRaw.toString("latin1")),
  );
  // A short name in another encoding may be valid UTF-8 by chance.
  const isLegacy = encoding !== undefined && entries.some((it) => !isUtf8(it.fileNameRaw));
  return entries.map((stored) => {
    const { fileNameRaw: raw, generalPurposeBitFlag: flags, extraFields } = stored;
    const plain = yauzl.getFileNameLowLevel(flags, raw, [], true);
    const fromField = yauzl.getFileNameLowLevel(flags, raw, extraFields, true);
    const named = (name: string, isGuessed = false): ZipName => {
      const path = name.replaceAll("\\", "/").replace(/^(\.\/)+/, "");
      return { stored, path, isGuessed };
    };
    if (fromField !== plain || (flags & UTF8_FLAG && isUtf8(raw))) return named(fromField);
    if (isLegacy) return named(decodeLossy(raw, encoding));
    // Many archivers write UTF-8 without setting the flag.
    if (isUtf8(raw)) return named(raw.toString());
    const guess = yauzl.getFileNameLowLevel(0, raw, [], true);
    return named(hasBackslashPaths ? guess : guess.replaceAll("\\", "%5C"), true);
  });
}
