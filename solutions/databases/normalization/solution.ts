import type { Dependency, NormalForm, Table } from "../../../katas/databases/normalization/stub.ts";

type Columns = readonly string[];

/*
 * Idea: every question is a question about closures. Keys and BCNF violations are found by trying all
 * subsets, and 3NF is built from the dependencies once nothing in them is redundant.
 *
 * Cost: 2^n subsets for a table or part of n columns, and up to n + 1 closures for each subset.
 */
export function closure(columns: Columns, dependencies: readonly Dependency[]): string[] {
  const known = new Set(columns);
  let sizeBefore: number;
  do {
    sizeBefore = known.size;
    for (const { from, to } of dependencies) {
      if (from.every((column) => known.has(column))) for (const column of to) known.add(column);
    }
  } while (known.size > sizeBefore);
  return [...known];
}

export function candidateKeys(table: Table): string[][] {
  validate(table);
  return subsets(table.columns).filter(
    (set) => isSuperkey(set, table) && !oneSmaller(set).some((rest) => isSuperkey(rest, table)),
  );
}

export function normalForm(table: Table): NormalForm {
  const keys = candidateKeys(table);
  const prime = keys.flat();
  // The columns that depend on something less than a superkey.
  const repeated = table.dependencies
    .filter(({ from }) => !isSuperkey(from, table))
    .flatMap(({ from, to }) => without(to, from));
  if (repeated.length === 0) return "BCNF";
  if (contains(prime, repeated)) return "3NF";
  const fromPartOfKey = keys.flatMap(oneSmaller).flatMap((set) => closure(set, table.dependencies));
  return contains(prime, fromPartOfKey) ? "2NF" : "1NF";
}

export function splitToBcnf(table: Table): string[][] {
  validate(table);
  const split = (part: string[]): string[][] => {
    for (const set of subsets(part)) {
      const determined = closure(set, table.dependencies).filter((column) => part.includes(column));
      if (determined.length > set.length && determined.length < part.length) {
        return [...split(determined), ...split([...set, ...without(part, determined)])];
      }
    }
    return [part];
  };
  return dropContained(split([...table.columns]));
}

export function splitTo3nf(table: Table): string[][] {
  const [key] = candidateKeys(table);
  const cover = minimalCover(table.dependencies);
  const parts = cover.map(({ from }) => [
    ...from,
    ...cover.filter((other) => isSame(other.from, from)).flatMap(({ to }) => to),
  ]);
  if (!parts.some((part) => isSuperkey(part, table))) parts.push(key!);
  return dropContained(parts);
}

/** Says the same as `dependencies`, with one `to` column each and nothing that could be left out. */
function minimalCover(dependencies: readonly Dependency[]): Dependency[] {
  const reduced = dependencies.flatMap(({ from, to }) =>
    to.map((target) => {
      let needed = [...new Set(from)];
      for (const column of from) {
        const rest = without(needed, [column]);
        if (closure(rest, dependencies).includes(target)) needed = rest;
      }
      return { from: needed, to: [target] };
    }),
  );
  let cover = reduced;
  for (const dependency of reduced) {
    const others = cover.filter((other) => other !== dependency);
    if (contains(closure(dependency.from, others), dependency.to)) cover = others;
  }
  return cover;
}

function dropContained(parts: readonly string[][]): string[][] {
  const kept: string[][] = [];
  for (const part of parts.toSorted((a, b) => b.length - a.length)) {
    if (!kept.some((larger) => contains(larger, part))) kept.push(part);
  }
  return kept;
}

function validate({ columns, dependencies }: Table): void {
  if (columns.length === 0) throw new RangeError("a table needs a column");
  if (new Set(columns).size < columns.length) throw new RangeError("a column is repeated");
  const used = dependencies.flatMap(({ from, to }) => [...from, ...to]);
  if (!contains(columns, used)) throw new RangeError("a dependency names an unknown column");
}

function isSuperkey(set: Columns, { columns, dependencies }: Table): boolean {
  return closure(set, dependencies).length === columns.length;
}

function subsets(columns: Columns): string[][] {
  let sets: string[][] = [[]];
  for (const column of columns) sets = [...sets, ...sets.map((set) => [...set, column])];
  return sets;
}

function oneSmaller(set: Columns): string[][] {
  return set.map((column) => without(set, [column]));
}

function without(set: Columns, dropped: Columns): string[] {
  return set.filter((column) => !dropped.includes(column));
}

function contains(set: Columns, subset: Columns): boolean {
  return subset.every((column) => set.includes(column));
}

function isSame(a: Columns, b: Columns): boolean {
  return contains(a, b) && contains(b, a);
}
