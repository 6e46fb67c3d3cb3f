import { createHash } from "node:crypto";

/* For files that cannot be made again to compare: an interviewer's script, and the notation of another release. */

const CHECKSUM_LINE = /\n<!-- checksum \w+ -->\n$/;

export function withChecksum(text: string): string {
  const checksum = createHash("sha256").update(text).digest("hex").slice(0, 12);
  return `${text}\n<!-- checksum ${checksum} -->\n`;
}

/** Whether the text is as kata wrote it, without anybody's notes. */
export function matchesChecksum(text: string): boolean {
  return withChecksum(text.replace(CHECKSUM_LINE, "")) === text;
}
