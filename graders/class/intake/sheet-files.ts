import { skimText } from "../../model/decode-text.ts";
import { MAX_BYTES } from "../../model/input-limits.ts";
import type { Entry } from "./entry.ts";
import type { FileKind } from "./read-student-files.ts";

/** Markdown extensions, and `.txt`, which a worksheet is sometimes saved as by mistake. */
export const SHEET_EXTENSION = /\.(?:md|markdown|txt)$/i;
const DOCUMENT = /\.(?:pdf|docx?|odt|rtf|pages)$/i;
const PAGE = /\.html?$/i;

/** The kind of file to search for a student's worksheets for these design problems. */
export function sheetFiles(systems: readonly string[]): FileKind {
  return {
    maxBytes: MAX_BYTES.worksheet,
    isWanted: (path) => SHEET_EXTENSION.test(path) || path.endsWith(".rulings.json"),
    refusal: (path) =>
      DOCUMENT.test(path) || (PAGE.test(path) && systems.some((slug) => path.includes(slug)))
        ? "is not Markdown, which is the only format of a worksheet that kata grades"
        : undefined,
  };
}

/** Whether the content looks like a worksheet, even one that has lost its front matter. */
export function looksLikeSheet(content: Buffer): boolean {
  return /^\W{0,3}(?:kata[-_ ]worksheet\W{0,2}:|<!-- slot:)/im.test(skimText(content));
}

/** Marks the worksheets, so that `ada.md` counts as a student's work and `README.md` does not. */
export async function markSheets(entries: readonly Entry[]): Promise<Entry[]> {
  const marked: Entry[] = [];
  for (const entry of entries) {
    const content = SHEET_EXTENSION.test(entry.path) && (await entry.read(MAX_BYTES.worksheet));
    const isSheet = content !== false && (typeof content === "string" || looksLikeSheet(content));
    marked.push(isSheet ? { ...entry, isSheet } : entry);
  }
  return marked;
}
