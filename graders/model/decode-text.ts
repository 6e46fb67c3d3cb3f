import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";

/** UTF-16 without a byte order mark can be valid UTF-8, with a zero in every other byte. */
const ZERO_BYTES = /\0[^]\0/;

/** Bytes that are not text in the expected encoding. The message completes a sentence about the file. */
export class EncodingError extends Error {
  readonly line: number;
  /** What is wrong with the line, such as "is not valid UTF-8". */
  readonly why: string;

  constructor(line: number, why: string) {
    super(`line ${line} ${why}; save the file as UTF-8`);
    this.line = line;
    this.why = why;
  }
}

/**
 * The text of a user's file, without its byte order mark. Nothing is guessed: a wrong guess would
 * change a grade, and saving it would destroy characters.
 * @param encoding applies unless a byte order mark names another
 * @throws EncodingError
 */
export function decodeText(bytes: Uint8Array, encoding: string = "utf-8"): string {
  const name = getBOMEncoding(bytes) ?? encoding;
  let text: string;
  try {
    text = decode(bytes, name, true);
  } catch {
    const lossy = decodeLossy(bytes, encoding);
    requireNoZeros(lossy);
    throw new EncodingError(lineAt(lossy, /\uFFFD/), `is not valid ${name.toUpperCase()}`);
  }
  requireNoZeros(text);
  return text;
}

/** Like `decodeText`, but replaces invalid bytes. Use it to recognize a file, never to grade or save one. */
export function decodeLossy(bytes: Uint8Array, encoding: string = "utf-8"): string {
  return decode(bytes, getBOMEncoding(bytes) ?? encoding, false);
}

/** Like `decodeLossy`, but also recognizes the words of UTF-16 without a byte order mark. */
export function skimText(bytes: Uint8Array): string {
  return decodeLossy(bytes).replaceAll("\0", "");
}

/** Why `decodeText` refuses these bytes, if it does. */
export function encodingErrorOf(bytes: Uint8Array): EncodingError | undefined {
  try {
    decodeText(bytes);
    return undefined;
  } catch (error) {
    return error as EncodingError;
  }
}

export function hasByteOrderMark(bytes: Uint8Array): boolean {
  return getBOMEncoding(bytes) !== null;
}

function decode(bytes: Uint8Array, encoding: string, fatal: boolean): string {
  const decoder = new TextDecoder(encoding, { fatal });
  // Except when streaming, some versions of Node decode Windows-1252 as Latin-1.
  return decoder.decode(bytes, { stream: true }) + decoder.decode();
}

function requireNoZeros(text: string): void {
  if (ZERO_BYTES.test(text))
    throw new EncodingError(
      lineAt(text, ZERO_BYTES),
      "has zero bytes, as in UTF-16 without a byte order mark",
    );
}

function lineAt(text: string, pattern: RegExp): number {
  return text.slice(0, text.search(pattern)).split(/\r\n?|\n/).length;
}
