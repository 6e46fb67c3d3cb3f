/** A table as a flat list of leaves, each with the conditions for getting there. */
import { hash32 } from "kata/kit";
import type * as Stub from "../../../katas/partitioning/table-partitioning/stub.ts";

interface Gate {
  readonly column: string;
  readonly admits: (value: Stub.Value) => boolean;
  /** A hash partition or `other`: only `=` and `in` have to tell it from its siblings. */
  readonly isOpaque: boolean;
}
export interface Leaf {
  readonly path: string;
  readonly gates: Gate[];
}

export function hash(text: string): number {
  return hash32(text, 0);
}

export function leavesOf(scheme: Stub.Scheme): Leaf[] {
  const below = (
    { name, sub }: Stub.Partition,
    isOpaque: boolean,
    admits: Gate["admits"],
  ): Leaf[] => {
    const gate = { column: scheme.column, isOpaque, admits };
    if (sub === undefined) return [{ path: name, gates: [gate] }];
    return leavesOf(sub).map(({ path, gates }) => ({
      path: `${name}/${path}`,
      gates: [gate, ...gates],
    }));
  };
  if (scheme.kind === "range") {
    return scheme.partitions.flatMap((it) =>
      below(it, false, (value) => typeof value === "number" && it.from <= value && value < it.to),
    );
  }
  if (scheme.kind === "hash") {
    const code = (value: Stub.Value): number =>
      value === null ? 0 : hash((typeof value === "string" ? "s:" : "n:") + value);
    return scheme.partitions.flatMap((it, i, all) =>
      below(it, true, (value) => code(value) % all.length === i),
    );
  }
  const listed = scheme.partitions.flatMap(({ values }) => values);
  return [
    ...scheme.partitions.flatMap((it) => below(it, false, (value) => it.values.includes(value))),
    ...(scheme.other ? below(scheme.other, true, (value) => !listed.includes(value)) : []),
  ];
}

export function satisfies(value: Stub.Value, predicate: Stub.Predicate): boolean {
  if (predicate.op === "in") return predicate.values.some((it) => it === value);
  if (value === null || typeof value !== typeof predicate.value) return false;
  const relation = value === predicate.value ? "=" : value < predicate.value ? "<" : ">";
  return predicate.op.includes(relation);
}

function cell(row: Stub.Row, column: string): Stub.Value {
  return Object.hasOwn(row, column) ? (row[column] as Stub.Value) : null;
}

export function isUnder(leaf: string, path: string): boolean {
  return leaf === path || leaf.startsWith(`${path}/`);
}

export class NaiveTable {
  #leaves: (Leaf & { rows: Stub.Row[] })[];

  constructor({ scheme }: Stub.PartitionedTableOptions) {
    this.#leaves = leavesOf(scheme).map((leaf) => ({ ...leaf, rows: [] }));
  }

  get partitions(): string[] {
    return this.#leaves.map(({ path }) => path);
  }

  insert(row: Stub.Row): string {
    const leaf = this.#leaves.find(({ gates }) =>
      gates.every((it) => it.admits(cell(row, it.column))),
    );
    if (leaf === undefined) throw new RangeError("no partition");
    leaf.rows.push(row);
    return leaf.path;
  }

  select(where: Stub.Predicate[]): Stub.Row[] {
    const all = this.#leaves.flatMap(({ rows }) => rows);
    return all.filter((row) => where.every((it) => satisfies(cell(row, it.column), it)));
  }

  detach(path: string): Stub.Row[] {
    const gone = this.#leaves.filter((leaf) => isUnder(leaf.path, path));
    this.#leaves = this.#leaves.filter((leaf) => !gone.includes(leaf));
    return gone.flatMap(({ rows }) => rows);
  }
}
