/** Cline cuts the middle out of a block over 8,000 characters. VS Code moves one over 8,192 to a file. */
const MAX_BYTES = 8_000;
const END = "(End of the result.)";
/** For the note and the last line. */
const RESERVED_BYTES = 250;

/**
 * By the name that a client gives when it connects. Codex cuts a whole result at about 12 KB, and needs
 * the note on `read_block`.
 */
const CUTTING_CLIENTS = /^(?:@?cline\b|codex\b|visual studio code|code - oss|vscodium)/i;

/** Any other client gets a result in one block, because a script may read only the first. */
export function cutsLongBlocks(clientName = ""): boolean {
  return CUTTING_CLIENTS.test(clientName);
}

/** A result in blocks that every client passes on whole. A long one says how to get what a client has dropped. */
export function textBlocks(text: string): string[] {
  if (Buffer.byteLength(text) <= MAX_BYTES) return [text];
  const blocks: string[] = [];
  for (let rest = text; rest !== "";) {
    const end = endOfBlock(rest);
    blocks.push(rest.slice(0, end));
    rest = rest.slice(end);
  }
  const note = `(This result has ${blocks.length} blocks, and its last line says that it ends. If you cannot see all of it, call read_block for each block before you go on.)`;
  return blocks.map((block, at) => {
    // Near the start, which is what every client keeps.
    if (at === 0) return block.replace(/\n\n|$/, `\n\n${note}\n\n`);
    return at === blocks.length - 1 ? `${block}\n\n${END}` : block;
  });
}

function endOfBlock(text: string): number {
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(MAX_BYTES - RESERVED_BYTES));
  if (read === text.length) return read;
  const ends = ["\n\n", "\n", " "].map((gap) => text.slice(0, read).lastIndexOf(gap) + gap.length);
  return ends.find((end) => end > read / 2) ?? read;
}
