import { diffArrays } from "diff";
import { distance } from "fastest-levenshtein";

/** Lines of a diff, each starting with `-`, `+` or a space. It has no line numbers. */
export type Hunk = readonly string[];

/** Why a mistake cannot be made into a module. */
export interface Misfit {
  readonly why: string;
}

/** The items `from` up to `to` of a list, and what replaces them. */
export interface Change {
  readonly from: number;
  readonly to: number;
  readonly added: readonly string[];
}

/** Changes that are at most this many lines apart read better as one hunk. */
const NEAR_LINES = 2;
/** Enough of a hunk to guess where it belongs. */
const COMPARED_LINES = 10;

/** The base with all hunks applied. What a hunk removes or shows must occur exactly once in it. */
export function applyHunks(base: string, hunks: readonly Hunk[]): string | Misfit {
  const lines = linesOf(base);
  const changes: Change[] = [];
  for (const [index, hunk] of hunks.entries()) {
    const change = locate(lines, hunk);
    if ("why" in change) return { why: `hunk ${index + 1} ${change.why}` };
    const other = changes.findIndex(({ from, to }) => from < change.to && change.from < to);
    if (other >= 0) return { why: `hunk ${index + 1} overlaps hunk ${other + 1}` };
    changes.push(change);
  }
  return `${applyChanges(lines, changes).join("\n")}\n`;
}

/** The hunks that turn the base into the edited text, with no more context than makes each unique. */
export function makeHunks(base: string, edited: string): Hunk[] {
  const lines = linesOf(base);
  const groups: { from: number; to: number; changes: Change[] }[] = [];
  for (const change of changesBetween(lines, linesOf(edited))) {
    let group = { ...uniqueRange(lines, change), changes: [change] };
    while (group.from - (groups.at(-1)?.to ?? -Infinity) <= NEAR_LINES) {
      const changes = [...groups.pop()!.changes, ...group.changes];
      group = { ...uniqueRange(lines, { from: changes[0]!.from, to: change.to }), changes };
    }
    groups.push(group);
  }
  const context = lines.map((line) => ` ${line}`);
  return groups.map(({ from: start, to: end, changes }) => {
    const marked = changes.map(({ from, to, added }) => ({
      from: from - start,
      to: to - start,
      added: [...lines.slice(from, to).map((it) => `-${it}`), ...added.map((it) => `+${it}`)],
    }));
    return applyChanges(context.slice(start, end), marked);
  });
}

/** The fewest changes that turn one list into another, first to last. */
export function changesBetween(before: string[], after: string[]): Change[] {
  const changes: Change[] = [];
  let at = 0;
  for (const { added, removed, value } of diffArrays(before, after)) {
    const to = added ? at : at + value.length;
    if (added || removed) {
      const open = changes.at(-1)?.to === at ? changes.pop()! : { from: at, added: [] };
      changes.push({ from: open.from, to, added: added ? value : open.added });
    }
    at = to;
  }
  return changes;
}

export function applyChanges(items: readonly string[], changes: readonly Change[]): string[] {
  const changed = [...items];
  for (const { from, to, added } of changes.toSorted((a, b) => b.from - a.from)) {
    changed.splice(from, to - from, ...added);
  }
  return changed;
}

/** Without the byte order mark, line ends and trailing spaces, which editors add and remove. */
export function linesOf(text: string): string[] {
  const lines = text
    .replace(/^\uFEFF/, "")
    .trimEnd()
    .split("\n");
  return lines.map((line) => line.trimEnd());
}

function locate(lines: readonly string[], hunk: Hunk): Change | Misfit {
  const stray = hunk.find((line) => !/^[-+ ]/.test(line));
  if (stray !== undefined) return { why: `has a line without -, + or a space: ${stray}` };
  const without = (mark: string): string[] =>
    hunk.filter((line) => !line.startsWith(mark)).map((line) => line.slice(1));
  const wanted = without("+");
  if (wanted.length === 0) return { why: "needs a line of context to say where it belongs" };
  const places = placesOf(lines, wanted);
  const [from] = places;
  if (from === undefined) {
    return { why: `no longer fits; it probably belongs at line ${nearest(lines, wanted) + 1}` };
  }
  if (places.length > 1) {
    return { why: `needs more context: it fits at lines ${places.map((at) => at + 1).join(", ")}` };
  }
  return { from, to: from + wanted.length, added: without("-") };
}

function placesOf(lines: readonly string[], wanted: readonly string[]): number[] {
  return [...lines.keys()].filter((at) => wanted.every((line, i) => lines[at + i] === line));
}

function nearest(lines: readonly string[], wanted: readonly string[]): number {
  const start = wanted.slice(0, COMPARED_LINES);
  const distances = lines.map((_, at) =>
    start.reduce((sum, line, i) => sum + distance(line.trim(), lines[at + i]?.trim() ?? ""), 0),
  );
  return distances.indexOf(Math.min(...distances));
}

type Range = Pick<Change, "from" | "to">;

/** The smallest range around one that occurs only once. Lines above it are preferred. */
function uniqueRange(lines: readonly string[], range: Range): Range {
  for (let extra = 0; ; extra += 1) {
    for (let above = Math.min(extra, range.from); above >= 0; above -= 1) {
      const [from, to] = [range.from - above, range.to + extra - above];
      if (from === to || to > lines.length) continue;
      if (placesOf(lines, lines.slice(from, to)).length === 1) return { from, to };
    }
  }
}
