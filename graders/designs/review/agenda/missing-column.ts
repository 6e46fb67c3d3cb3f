import type { Blueprint } from "../../calculate/blueprint.ts";
import { hasField } from "../../rules/tables/picked-fields.ts";
import { applyLine } from "../../sheet/line/apply-line.ts";
import { addColumn } from "../../sheet/line/own-names.ts";
import type { LinePlace } from "../../sheet/line/step-line.ts";
import type { Condition, FieldCondition } from "../../task/condition.ts";
import { plainWords } from "../../text/words.ts";
import type { OpenItem } from "./open-items.ts";
import { ownTableName } from "./suggest/borrow-parts.ts";

/** A column that would handle the scenario of an open item. */
interface MissingColumn extends FieldCondition {
  /** The user's name for its table. */
  readonly table: string;
  /** Whether every fix needs a column, so that no step is enough. */
  readonly isRequired: boolean;
}

/** "Expired", "expiry" and `expires_at` share this many letters. */
const STEM_LETTERS = 5;

export function missingColumn(blueprint: Blueprint, item: OpenItem): MissingColumn | undefined {
  const finding = item.findings.find(({ check }) => check.startsWith("question."));
  if (finding === undefined) return undefined;
  const { task, design } = blueprint;
  const { options = [] } = task.retiredQuestions?.[finding.check.replace("question.", "")] ?? {};
  const fixes = options.filter((it) => !it.consequence && (it.saidBy || it.needs.length > 0));
  const isUnseen = (it: Condition): it is FieldCondition =>
    "field" in it && hasField(blueprint, it) !== true;
  const isMissing = (it: Condition): boolean => "field" in it && !hasField(blueprint, it);
  const column = fixes.flatMap(({ needs }) => needs.flatMap((it) => it.anyOf)).find(isUnseen);
  const entity = design.keys.model.entities.find(({ id }) => id === column?.of);
  const isRequired = fixes.every(({ needs }) => needs.some((it) => it.anyOf.every(isMissing)));
  return column && entity && { ...column, table: ownTableName(blueprint, entity), isRequired };
}

/** Offers the column for unread words that name it, such as "check the expiry time". */
export function offerColumn(
  { field, table, holds, isUnique }: MissingColumn,
  typed: string,
  place: LinePlace,
): { label: string; detail: string; edit: () => string } | undefined {
  const stem = plainWords(field).slice(0, STEM_LETTERS).trim();
  const { result, ignored } = applyLine(typed, place);
  const unread = result === undefined ? typed : ignored.join(" ");
  if (!unread.toLowerCase().includes(stem)) return undefined;
  return {
    label: `Add the column ${field} to ${table}`,
    detail: `It holds ${holds}.`,
    edit: () => addColumn(place.text, table, field, isUnique),
  };
}
