import { createHash } from "node:crypto";

/* An interviewer's script does not name all the options that made it, so it cannot be made again to compare. */

const CHECKSUM_LINE = /\n<!-- checksum \w+ -->\n$/;

export function withChecksum(script: string): string {
  const checksum = createHash("sha256").update(script).digest("hex").slice(0, 12);
  return `${script}\n<!-- checksum ${checksum} -->\n`;
}

/** Whether the text is a script to which nobody has added notes. */
export function matchesChecksum(text: string): boolean {
  return withChecksum(text.replace(CHECKSUM_LINE, "")) === text;
}
