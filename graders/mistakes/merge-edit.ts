import { applyChanges, changesBetween, linesOf, type Change } from "./edit.ts";

/** A comment, a word or one other character, with the white space before it. */
const TOKEN = /\s*(?:\/\/.*|\/\*[^]*?\*\/|#?[\w$]+|\S)/g;
const NAME = /^#?[a-z_$][\w$]*$/i;

/**
 * A three-way merge by tokens: makes the change from `oldBase` to `edited` in `newBase`. It follows
 * renames, reformatting and changes elsewhere on the same line. Undefined when both change the same code.
 */
export function mergeEdit(oldBase: string, edited: string, newBase: string): string | undefined {
  const target = tokensOf(newBase);
  const renames = renamesBetween(bare(tokensOf(oldBase)), bare(target));
  const renamed = (text: string): string[] =>
    tokensOf(text).map((token) => token.replace(/\S+/, (name) => renames.get(name) ?? name));
  const base = renamed(oldBase);
  const rewrites = changesBetween(bare(base), bare(target));
  const moved: Change[] = [];
  for (const change of changesBetween(base, renamed(edited))) {
    if (rewrites.some((rewrite) => collide(rewrite, change))) return undefined;
    const shift = rewrites
      .filter(({ to }) => to <= change.from)
      .reduce((sum, { from, to, added }) => sum + added.length - (to - from), 0);
    moved.push({ ...change, from: change.from + shift, to: change.to + shift });
  }
  return `${applyChanges(target, moved).join("")}\n`;
}

/** Touching counts too: `<` next to a new `=` is another operator. */
function collide(a: Change, b: Change): boolean {
  return a.from <= b.to && b.from <= a.to;
}

/** Names that are gone, each with the new name that stands in its place. */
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

/** What tokens mean: neither white space nor the words of a comment count. */
function bare(tokens: readonly string[]): string[] {
  return tokens.map((token) => token.trim().replace(/^\/[/*][^]*/, "//"));
}
