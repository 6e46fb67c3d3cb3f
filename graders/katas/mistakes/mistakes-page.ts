import { existsSync } from "node:fs";
import { readTextFile } from "../../files/read-text-file.ts";
import { replaceFile } from "../../files/replace-file.ts";
import { KataError } from "../../model/kata-error.ts";
import { linesOf, type Hunk } from "./edit.ts";

/** A change to a correct answer. */
export interface Edit {
  /** Relative to the page: `solution.ts`, `alt/map-order.ts`. */
  readonly base: string;
  readonly hunks: readonly Hunk[];
}

/** One section of MISTAKES.md. */
export interface Entry {
  readonly id: string;
  /** What is wrong, in a sentence. */
  readonly bug: string;
  /** The properties, or `budget:<id>`, that must catch it. */
  readonly killedBy: readonly string[];
  /** True if the mistake shows only on an input that nobody would guess. Hunts and repairs leave it out. */
  readonly isRare?: boolean;
  /** Undefined unless there is exactly one diff. */
  readonly edit: Edit | undefined;
}

const EMPTY_PAGE = `# Mistakes

Changes that look harmless. Each breaks code that works; the property named with it notices.
`;

const KILLERS = / ?Caught by (`[^`]+`(?:,? (?:and )?`[^`]+`)*)\.?/;
const RARE = " Needs a rare input.";
const WIDTH = 100;

/** Parses leniently. `kata author verify` reports what an entry is missing. */
export function parsePage(page: string): (Entry & { readonly line: number })[] {
  const lines = linesOf(page);
  return sectionsOf(lines).map(({ id, from, to }) => {
    const body = lines.slice(from + 1, to).join("\n");
    const [prose = ""] = body.split(/^```/m);
    const [before = "", killers = "", after = ""] = prose.replaceAll(/\s+/g, " ").split(KILLERS);
    const killedBy = [...killers.matchAll(/`([^`]+)`/g)].map(([, killer = ""]) => killer);
    const bug = `${before}${after.replace(RARE, "")}`.trim();
    const rarity = after.includes(RARE) && { isRare: true };
    return { id, line: from + 1, bug, killedBy, ...rarity, edit: parseEdit(body) };
  });
}

/**
 * Writes entries to a page atomically, creating the page if needed.
 * @throws KataError `cannot-write`.
 */
export function saveEntries(file: string, entries: readonly Entry[]): void {
  const page = existsSync(file) ? readTextFile(file) : EMPTY_PAGE;
  try {
    replaceFile(file, entries.reduce(withEntry, page));
  } catch (error) {
    const how = " after you check the disk and your permissions";
    throw new KataError("cannot-write", { file, why: (error as Error).message, how }, error);
  }
}

/** Replaces the entry with the same ID, or appends it. The rest of the page is unchanged. */
export function withEntry(page: string, entry: Entry): string {
  const lines = linesOf(page);
  const end = { from: lines.length, to: lines.length };
  const { from, to } = sectionsOf(lines).find(({ id }) => id === entry.id) ?? end;
  const fence = lines.slice(from, to).lastIndexOf("```");
  const rest = lines.slice(fence < 0 ? to : from + fence + 1);
  const parts = [lines.slice(0, from).join("\n"), formatEntry(entry), rest.join("\n")];
  return `${parts
    .map((part) => part.trim())
    .join("\n\n")
    .trimEnd()}\n`;
}

function formatEntry({ id, bug, killedBy, isRare = false, edit }: Entry): string {
  const killers = new Intl.ListFormat("en-GB").format(killedBy.map((killer) => `\`${killer}\``));
  const prose = `${bug} Caught by ${killers}.${isRare ? RARE : ""}`.replaceAll(/\s+/g, " ");
  // Break only before a word, or Markdown might read the next line as a list or a block quote.
  const wrapped = prose.replaceAll(new RegExp(`(.{1,${WIDTH}})(?:$| (?=[a-zA-Z\`]))`, "g"), "$1\n");
  const diff = edit === undefined ? "" : `\`\`\`diff ${edit.base}\n${formatDiff(edit)}\n\`\`\``;
  return `## ${id}\n\n${wrapped}\n${diff}`;
}

export function formatDiff({ hunks }: Edit): string {
  return hunks.map((hunk) => hunk.map((line) => line.trimEnd()).join("\n")).join("\n@@\n");
}

function parseEdit(body: string): Edit | undefined {
  const [only, ...more] = body.matchAll(/^```diff(.*)\n([^]*?)^```$/gm);
  if (only === undefined || more.length > 0) return undefined;
  const [, base = "", diff = ""] = only;
  const hunks = diff.split(/^@@.*\n/m).filter((hunk) => hunk !== "");
  return {
    base: base.trim(),
    // Editors trim the leading space of a blank context line, so that space is put back.
    hunks: hunks.map((hunk) =>
      hunk
        .slice(0, -1)
        .split("\n")
        .map((line) => line || " "),
    ),
  };
}

function sectionsOf(lines: readonly string[]): { id: string; from: number; to: number }[] {
  const headings = [...lines.entries()].filter(([, line]) => line.startsWith("## "));
  return headings.map(([from, line], index) => {
    return { id: line.slice(3).trim(), from, to: headings[index + 1]?.[0] ?? lines.length };
  });
}
