import type { CliContext } from "../../context.ts";
import { rowsOf } from "../../ui/text/rows.ts";
import { readKey } from "./read-key.ts";

/** For the prompt, and the blank line above it. */
const RESERVED_ROWS = 3;

/** Splits a text between paragraphs into pages of at most `rows` rows. A longer paragraph stays whole. */
export function pagesOf(text: string, columns: number, rows: number): string[] {
  const pages: string[] = [];
  for (const paragraph of text.trimEnd().split("\n\n")) {
    const longer = `${pages.at(-1)}\n\n${paragraph}`;
    if (pages.length > 0 && rowsOf(longer, columns) <= rows) pages[pages.length - 1] = longer;
    else pages.push(paragraph);
  }
  return pages;
}

/**
 * Prints sections, and waits for a key after each section and each full screen. stdin and stdout must
 * be terminals.
 * @returns false if the user quits
 */
export async function printInPages(
  ctx: CliContext,
  sections: readonly string[],
  nextKey: typeof readKey = readKey,
): Promise<boolean> {
  const rows = (process.stdout.rows || Infinity) - RESERVED_ROWS;
  for (const page of sections.flatMap((text) => pagesOf(text, ctx.columns, rows))) {
    ctx.stdout.write(`${page}\n\nPress Enter for more, or q to stop. `);
    const key = await nextKey();
    ctx.stdout.write("\n\n");
    if (key !== "return" && key !== "enter" && key !== "space") return false;
  }
  return true;
}
