import { applyChanges, changesBetween, linesOf, type Change } from "./edit.ts";

/** A comment, a word or one other character, with its leading whitespace. */
const TOKEN = /\s*(?:\/\/.*|\/\*[^]*?\*\/|#?[\w$]+|\S)/g;
const NAME = /^#?[a-z_$][\w$]*$/i;

/**
 * A three-way merge by tokens: applies the change from `oldBase` to `edited` to `newBase`. It
 * follows renames, reformatting and other changes on the same line. Returns undefined on a
 * conflict.
 */
export function mergeEdit(oldBase: string, edited: string, newBase: string): string | undefined {
  const target = tokensOf(newBase);
  const renames = renamesBetween(normalized(tokensOf(oldBase)), normalized(target));
  const renamed = (text: string): string[] =>
    tokensOf(text).map((token) => token.replace(/\S+/, (name) => renames.get(name) ?? name));
  const base = renamed(oldBase);
  const rewrites = changesBetween(normalized(base), normalized(target));
  const moved: Change[] = [];
  for (const change of changesBetween(base, renamed(edited))) {
    if (rewrites.some((rewrite) => conflicts(rewrite, change))) return undefined;
    const shift = rewrites
      .filter(({ to }) => to <= change.from)
      .reduce((sum, { from, to, added }) => sum + added.length - (to - from), 0);
    moved.push({ ...change, from: change.from + shift, to: change.to + shift });
  }
  return `${applyChanges(target, moved).join("")}\n`;
}

/** Adjacent changes conflict too: `<` next to a new `=` is a different operator. */
function conflicts(a: Change, b: Change): boolean {
  return a.from <= b.to && b.from <= a.to;
}

/** Maps each name that disappeared to the new name that replaced it. */
function renamesBetween(before: string[], after: string[]): Map<string, string> {
  const renames = new Map<string, string>();
  for (const { from, to, added } of changesBetween(before, after)) {
    const [name = "", newName = ""] = [before[from], added[0]];
    const isSwap = to - from === 1 && added.length === 1 && NAME.test(name) && NAME.test(newName);
    if (isSwap && !after.includes(name) && !before.includes(newName)) renames.set(name, newName);
  }
  return renames;
}

function tokensOf(text: string): string[] {
  return linesOf(text).join("\n").match(TOKEN) ?? [];
}

/** Normalizes tokens for comparison, ignoring whitespace and the text of comments. */
function normalized(tokens: readonly string[]): string[] {
  return tokens.map((token) => token.trim().replace(/^\/[/*][^]*/, "//"));
}
