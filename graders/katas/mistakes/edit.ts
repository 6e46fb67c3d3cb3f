import { diffArrays } from "diff";
import { distance } from "fastest-levenshtein";

/** Lines of a diff, each starting with `-`, `+` or a space. It has no line numbers. */
export type Hunk = readonly string[];

/** Why a mistake cannot be turned into a module. */
export interface EditFailure {
  readonly why: string;
}

/** Replaces the items of a list from `from` up to, but not including, `to`. */
export interface Change {
  readonly from: number;
  readonly to: number;
  readonly added: readonly string[];
}

/** Changes that are at most this many lines apart read better as one hunk. */
const NEAR_LINES = 2;
/** How many lines of a hunk are compared to guess where it belongs. */
const COMPARED_LINES = 10;

/** The base with all hunks applied. A hunk's removed and context lines must match exactly once. */
export function applyHunks(base: string, hunks: readonly Hunk[]): string | EditFailure {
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

/** The hunks that turn the base into the edited text, with just enough context to be unique. */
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

/** The fewest changes that turn one list into another, in order. */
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

/** Splits text into lines, dropping the CRs and trailing spaces that editors add and remove. */
export function linesOf(text: string): string[] {
  const lines = text.trimEnd().split("\n");
  return lines.map((line) => line.trimEnd());
}

function locate(lines: readonly string[], hunk: Hunk): Change | EditFailure {
  const stray = hunk.find((line) => !/^[-+ ]/.test(line));
  if (stray !== undefined) return { why: `has a line without -, + or a space: ${stray}` };
  const without = (mark: string): string[] =>
    hunk.filter((line) => !line.startsWith(mark)).map((line) => line.slice(1));
  const wanted = without("+");
  if (wanted.length === 0) return { why: "needs a line of context to say where it belongs" };
  const matches = findMatches(lines, wanted);
  const [from] = matches;
  if (from === undefined) {
    return { why: `no longer fits; it probably belongs at line ${nearest(lines, wanted) + 1}` };
  }
  if (matches.length > 1) {
    return {
      why: `needs more context: it fits at lines ${matches.map((at) => at + 1).join(", ")}`,
    };
  }
  return { from, to: from + wanted.length, added: without("-") };
}

function findMatches(lines: readonly string[], wanted: readonly string[]): number[] {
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

/** The smallest enclosing range whose lines occur only once. Context above is preferred. */
function uniqueRange(lines: readonly string[], range: Range): Range {
  for (let extra = 0; ; extra += 1) {
    for (let above = Math.min(extra, range.from); above >= 0; above -= 1) {
      const [from, to] = [range.from - above, range.to + extra - above];
      if (from === to || to > lines.length) continue;
      if (findMatches(lines, lines.slice(from, to)).length === 1) return { from, to };
    }
  }
}
