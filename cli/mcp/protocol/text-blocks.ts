/**
 * Maximum block size. Cline cuts the middle out of a block over 8,000 characters, and VS Code moves a block over
 * 8,192 to a file.
 */
const MAX_BYTES = 8_000;
const END = "(End of the result.)";
/** Space reserved in each block for the note about `read_block` and for `END`. */
const RESERVED_BYTES = 250;

/**
 * Splits a result into blocks small enough for every client. A split result has a note on how to fetch any block
 * that the client dropped, as Codex does beyond about 12 KB.
 */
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
    // Puts the note near the start, which every client keeps.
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
