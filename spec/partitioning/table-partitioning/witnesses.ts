/** What pruning must and may keep, found by trying values instead of reasoning about intervals. */
import { equal, fail, type Step, stringify } from "kata/harness";
import type {
  Predicate,
  Row,
  Scheme,
  Value,
} from "../../../katas/partitioning/table-partitioning/stub.ts";
import { NUMBERS, STRINGS } from "./inputs.ts";
import { isUnder, type Leaf, leavesOf, satisfies } from "./model.ts";

/** Every bound and operand of the inputs, and a value in each gap between them. */
const TRIED: Value[] = [
  null,
  "",
  ...NUMBERS.flatMap((n) => [n, n - 0.25, n + 0.25]),
  ...STRINGS.flatMap((text) => [text, `${text}m`]),
];

function allowed(column: string, where: readonly Predicate[]): Value[] {
  return TRIED.filter((value) => where.every((it) => it.column !== column || satisfies(value, it)));
}

/** A row that would go to this leaf and match, if one can be found. */
function witness({ gates }: Leaf, where: readonly Predicate[]): Row | undefined {
  const columns = new Set([...gates, ...where].map(({ column }) => column));
  const cells = [...columns].map((column) => [
    column,
    allowed(column, where).find((value) =>
      gates.every((it) => it.column !== column || it.admits(value)),
    ),
  ]);
  return cells.some(([, value]) => value === undefined) ? undefined : Object.fromEntries(cells);
}

function mayKeep({ gates }: Leaf, where: readonly Predicate[]): boolean {
  return gates.every(({ column, admits, isOpaque }) => {
    const hasEquality = where.some((it) => it.column === column && ["=", "in"].includes(it.op));
    return allowed(column, where).some((value) => (isOpaque && !hasEquality) || admits(value));
  });
}

type Judge = (leaves: Leaf[], where: Predicate[], kept: string[]) => void;

/** Judges each answer of `prune`, given the leaves that have not been detached. */
export function pruning(judge: Judge): (scheme: Scheme) => (step: Step, kept: string[]) => void {
  return (scheme) => {
    let leaves = leavesOf(scheme);
    return ({ method, args: [argument] }, kept) => {
      if (method === "detach")
        leaves = leaves.filter((it) => !isUnder(it.path, argument as string));
      if (method === "prune") judge(leaves, argument as Predicate[], kept);
    };
  };
}

export const isSafe: Judge = (leaves, where, kept) => {
  for (const leaf of leaves.filter(({ path }) => !kept.includes(path))) {
    const row = witness(leaf, where);
    if (row) fail("the leaves", `include "${leaf.path}", for ${stringify(row)}`, stringify(kept));
  }
};

export const isTight: Judge = (leaves, where, kept) => {
  const justified = leaves.filter((leaf) => kept.includes(leaf.path) && mayKeep(leaf, where));
  equal(
    kept,
    justified.map(({ path }) => path),
    "the leaves",
  );
};
