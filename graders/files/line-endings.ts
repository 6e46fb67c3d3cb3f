import { readFileSync } from "node:fs";

/** Git for Windows checks out text with CRLF. kata converts it to LF before hashing or parsing. */
export function withLf(text: string): string {
  return text.replaceAll("\r\n", "\n");
}

export function withCrlf(text: string): string {
  return text.replaceAll(/\r?\n/g, "\r\n");
}

/** Converts text to one style of line endings. */
export type LineEndings = (text: string) => string;

/** A file's bytes for hashing. Only the line endings change, whatever the encoding. */
export function bytesToHash(file: string, lineEnds: LineEndings = withLf): Buffer {
  return Buffer.from(lineEnds(readFileSync(file, "latin1")), "latin1");
}

const asWritten: LineEndings = (text) => text;

/** The line endings that a stored hash may reflect. Before 0.3.0, files were hashed as written. */
export const HASHED_LINE_ENDINGS: readonly LineEndings[] = [withLf, asWritten, withCrlf];
