import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import type { Step } from "../../model/design.ts";
import {
  changes,
  entryFor,
  isConstant,
  isSameTable,
  valuesSetBy,
  valuesTestedBy,
} from "../../model/own-values.ts";
import type { WrittenEntity } from "../../model/written-entity.ts";
import { columnNamed } from "../../resolve/tables/match-columns.ts";
import { stateByWording } from "../../model/value-wording.ts";
import type { ColumnValue } from "../../problem/column-values.ts";
import { isDatabase } from "../tables/keyed-reads.ts";
import { stepTableOf } from "../tables/step-columns.ts";
import type { ColumnAttribute } from "./column-messages.ts";
import { leavesConditionTrue } from "./unchanged-conditions.ts";

const ONE_COMPARISON = /^([a-z]\w*) *(?:[<>!]?=|<>|[<>]) *(?:-?\d+|'[^']*')$/i;

/**
 * Whether a step's `set` and `where` already name the columns that an attribute relies on,
 * so that kata need not guess them from column names.
 */
export function statesItsColumns(
  blueprint: Blueprint,
  route: Route,
  step: Step,
  attribute: ColumnAttribute,
): boolean {
  const table = stepTableOf(blueprint, step)?.table;
  const isInTable = ({ column }: ColumnValue): boolean =>
    table !== undefined && columnNamed(table, column) !== undefined;
  const others = blueprint.steps.filter((it) => isSameTable(it, step));
  if (attribute === "state=pending") return statusesOf(step, others).some(isInTable);
  if (attribute !== "guard=state" && attribute !== "guard=version") return false;
  const { condition = [] } = step;
  if (condition.length === 0 || !condition.every(isInTable)) return false;
  if (!isRaced(blueprint, route, step) || leavesConditionTrue(blueprint, step)) return true;
  // A tested parameter that another write stores, such as the holder's ID, differs between concurrent requests.
  const namesHolder = (entry: ColumnValue): boolean =>
    !isConstant(entry) && others.some((it) => entryFor(valuesSetBy(it), entry.column));
  return condition.some((entry) => changes(step, entry) || namesHolder(entry));
}

/** Returns the column that a conditional database write relies on, if its `where` and `set` single one out. */
export function conditionColumn(write: Step): string | undefined {
  const { condition = [], attributes } = write;
  if (!isDatabase(write) || "if" in attributes) return undefined;
  const changed = condition.find((entry) => changes(write, entry));
  return (changed ?? (condition.length === 1 ? condition[0] : undefined))?.column;
}

/** The column that a guard's only condition compares with a constant, as in `if="stock > 0"`, if the table lacks it. */
export function absentColumn(
  { attributes, condition = [], code }: Step,
  attribute: ColumnAttribute,
  table: WrittenEntity,
): string | undefined {
  if (attribute !== "guard=state" || condition.length > 0 || code !== undefined) return undefined;
  const [, column] = ONE_COMPARISON.exec(attributes.if ?? "") ?? [];
  return column === undefined || columnNamed(table, column) !== undefined ? undefined : column;
}

/** The values by which a step selects unfinished rows, or marks its row as unfinished. */
function statusesOf(step: Step, others: readonly Step[]): ColumnValue[] {
  if (step.verb === "read") return valuesTestedBy(step).filter(isConstant);
  const selected = others.flatMap(valuesTestedBy).filter(isConstant);
  return valuesSetBy(step).filter(
    (it) => entryFor(selected, it.column) !== undefined || stateByWording(it) === "pending",
  );
}

/**
 * Whether the design problem has concurrent requests compete for the data that a step
 * writes. If not, the write's condition may test any column.
 */
function isRaced(blueprint: Blueprint, { task }: Route, { name }: Step): boolean {
  const requests = task === undefined ? Object.values(blueprint.task.requests) : [task];
  return requests.some(
    ({ contested, races = [] }) => contested.includes(name) || races.some((it) => it.data === name),
  );
}
