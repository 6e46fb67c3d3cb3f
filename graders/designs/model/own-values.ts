import { type ColumnValue, readColumnValues, UNKNOWN_VALUE } from "../problem/column-values.ts";
import { isSameName } from "../text/names.ts";
import { chainOf, type Step, type Path } from "./design.ts";
import { rivalOutcomeOf } from "./rival-outcome.ts";
import { rowTestsOf } from "./row-tests.ts";

/* Reads and compares the values that steps state in `set` and `where`. */

export function valuesSetBy({ attributes }: Step): ColumnValue[] {
  return readColumnValues(attributes.set);
}

/** Returns all equalities in a step's `where`, including those that only select the row. */
export function valuesTestedBy({ attributes }: Step): ColumnValue[] {
  return readColumnValues(attributes.where);
}

/** Whether a write has a condition other than an equality that may stop a rival. `status LIKE '%'` cannot. */
export function hasOtherGuard({ attributes, statement }: Step): boolean {
  if (attributes.if === undefined) return false;
  if (statement?.kind !== "access" || rowTestsOf(statement).others.length === 0) return true;
  return rivalOutcomeOf(statement).kind !== "passes";
}

export function isConstant({ value }: ColumnValue): boolean {
  return value !== UNKNOWN_VALUE;
}

/** The entry for a column, under any spelling of its name. */
export function entryFor(values: readonly ColumnValue[], column: string): ColumnValue | undefined {
  return values.find((it) => isSameName(it.column, column));
}

/**
 * Normalizes a constant for comparison. 1 and 0 become `true` and `false`, since many
 * databases store booleans that way.
 */
export function spellingOf({ value }: ColumnValue): string {
  const spelling = value.toLowerCase().replaceAll("-", "_");
  if (spelling === "1") return "true";
  return spelling === "0" ? "false" : spelling;
}

/** Whether two entries give one column the same constant. */
export function isSameValue(a: ColumnValue, b: ColumnValue): boolean {
  return isConstant(a) && isSameName(a.column, b.column) && spellingOf(a) === spellingOf(b);
}

/** Whether `values` gives the column of `entry` a different constant than `entry` does. */
export function contradicts(values: readonly ColumnValue[], entry: ColumnValue): boolean {
  const other = entryFor(values, entry.column);
  if (other === undefined || !isConstant(other) || !isConstant(entry)) return false;
  return !isSameValue(other, entry);
}

/** Whether two steps use one table of one store. */
export function isSameTable(a: Step, b: Step): boolean {
  return a.to === b.to && a.name === b.name && a.name !== "";
}

/** The columns that two statements compare with different names, such as `:fromId` and `:toId`. */
export function columnsPickedApart(a: Step, b: Step): string[] {
  const others = namesComparedBy(b);
  return namesComparedBy(a)
    .filter(({ column, name }) =>
      others.some((it) => isSameName(it.column, column) && !isSameName(it.name, name)),
    )
    .map(({ column }) => column);
}

function namesComparedBy({ statement }: Step): { column: string; name: string }[] {
  if (statement?.kind !== "access") return [];
  return rowTestsOf(statement).equalities.flatMap(({ column, value }) =>
    value.kind === "param" && value.name !== "" ? { column, name: value.name } : [],
  );
}

/** Whether a server makes a read on its own initiative, to find rows to work on. No call or message starts it. */
export function isPoll(step: Step, { request }: Pick<Path, "request">): boolean {
  if (step.verb !== "read") return false;
  if (step.outboxOf !== undefined) return true;
  const chain = chainOf(step);
  if (chain.some((it) => it.everySeconds !== undefined && it.from.kind !== "client")) return true;
  const isCalled = chain.some((it) => it.verb === "deliver" || it.from.capacity.role === "outside");
  return !isCalled && (request === undefined || step.parent === undefined);
}

/** Whether a write may make the equality `tested` false, by deleting the row or setting that column to another value. */
export function changes(write: Step, tested: ColumnValue): boolean {
  const next = entryFor(valuesSetBy(write), tested.column);
  return write.isDelete === true || (next !== undefined && !isSameValue(next, tested));
}
