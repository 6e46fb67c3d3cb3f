import { readFileSync } from "node:fs";

/** Git for Windows checks text out with CRLF. What kata hashes or takes apart has LF. */
export function withLf(text: string): string {
  return text.replaceAll("\r\n", "\n");
}

export function withCrlf(text: string): string {
  return text.replaceAll(/\r?\n/g, "\r\n");
}

/** Gives a text one kind of line ends. */
export type LineEnds = (text: string) => string;

const asWritten: LineEnds = (text) => text;

/** What a stored hash can be of: before 0.3.0, a file was hashed with the line ends that it had. */
export const HASHED_LINE_ENDS: readonly LineEnds[] = [withLf, asWritten, withCrlf];

/** The bytes of a file for a hash: whatever its encoding, only the line ends change. */
export function bytesToHash(file: string, lineEnds: LineEnds = withLf): Buffer {
  return Buffer.from(lineEnds(readFileSync(file, "latin1")), "latin1");
}
