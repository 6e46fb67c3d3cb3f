import type { Blueprint } from "../../calculate/blueprint.ts";
import type { BoundModel, Placement } from "../../design/bound-model.ts";
import type { WrittenColumn, WrittenEntity } from "../../design/written-entity.ts";
import { formatQuantity } from "../../quantity/format-quantity.ts";
import { holdsFile, isRowId, mentions } from "../../sheet/tables/column-kinds.ts";
import { ownId } from "../../sheet/tables/match-columns.ts";
import { inEveryFace, type Message } from "../../text/message.ts";
import type { Fault } from "../check.ts";
import { defineMessage } from "../rule.ts";
import { failure } from "./missing-data.ts";
import { tablesInDatabases } from "./stored-tables.ts";
import type { TableColumn } from "./unique-keys.ts";

export const UNFIT_TYPE_MESSAGES = {
  "money-inexact": defineMessage({
    skill: "data-modeling",
    word: ({ table, column }: TableColumn): Message => ({
      what: `\`${table}.${column}\` keeps money as a floating-point number.`,
      why: "Such a number cannot hold 0.10 exactly, so sums drift and no longer match.",
      action: inEveryFace("Use whole cents in a `bigint`, or a `decimal`."),
    }),
    examples: [{ table: "payments", column: "amount" }],
  }),
  "id-too-small": defineMessage({
    skill: "data-modeling",
    word: (p: TableColumn & { rows: number; max: number }): Message => ({
      what: `\`${p.table}.${p.column}\` runs out of IDs after at most ${formatQuantity(Number(p.max.toPrecision(2)), "count")} rows, and the task has about ${formatQuantity(Number(p.rows.toPrecision(1)), "count")}.`,
      why: "From then on, every insert fails.",
      action: inEveryFace("Use a `bigint` or a `uuid`."),
    }),
    examples: [{ table: "ledger", column: "id", rows: 1.2e10, max: 2.147483648e9 }],
  }),
  "file-in-row": defineMessage({
    skill: "data-modeling",
    word: ({ table, column }: TableColumn): Message => ({
      what: `\`${table}.${column}\` keeps a file's bytes in a database row.`,
      why: "Files crowd the rows out of the database's memory, and slow down every replica and backup.",
      action: inEveryFace(
        "Keep the file in an object store, and only its key or URL in this table.",
      ),
    }),
    examples: [{ table: "photos", column: "image" }],
  }),
};

const FLOAT = /^\W*(?:float\d*|double|real|f32|f64)\b/i;
const INT32 = /^\W*(?:unsigned )?(?:u?int(?:32)?|integer|int4|serial4?|smallint|mediumint)\b/i;
const MONEY = ["amount", "price", "fare", "balance", "fee", "cents", "cost", "total", "subtotal"];

/** The columns whose stated type certainly cannot do their job. */
export function unfitTypes(blueprint: Blueprint): Fault[] {
  const { model } = blueprint.design.keys;
  const mains = [...model.placements.values()].flatMap(([main]) => main ?? []);
  return [
    ...inexactMoney(model, mains),
    ...mains.flatMap((it) => smallId(blueprint, it)),
    ...filesInRows(blueprint, mains),
  ];
}

function inexactMoney({ entities, tables }: BoundModel, mains: readonly Placement[]): Fault[] {
  if (!entities.some(({ columns }) => columns.some(({ isMoney }) => isMoney))) return [];
  const known = mains.flatMap(({ entity, roles }) =>
    entity.columns.flatMap(({ name, isMoney }) => (isMoney === true && roles.get(name)) || []),
  );
  const isMoney = (it: WrittenColumn): boolean =>
    known.includes(it) ||
    (mentions(it, MONEY) &&
      !/multipl|factor|dist|km|rating|percent|pct|weight|duration/i.test(it.name));
  return tables.flatMap((table) =>
    table.columns
      .filter((it) => FLOAT.test(it.type) && isMoney(it))
      .slice(0, 1)
      .map((it) => failure({ rule: "money-inexact", params: placeOf(table, it) }, table.line)),
  );
}

/** An ID that is only part of a key may count within its parent, and so stay small. */
function smallId(blueprint: Blueprint, { entity, table, roles, isGuest }: Placement): Fault[] {
  const data = Object.keys(blueprint.task.data).find(
    (it) => blueprint.data(it).entity === entity.id,
  );
  const [id, ...others] = table.columns.filter(({ isPrimary }) => isPrimary);
  if (data === undefined || id === undefined || others.length > 0) return [];
  const isOwn = isRowId(entity, table, id) || roles.get(ownId(entity)?.name ?? "") === id;
  if (isGuest || entity.isUnbounded !== true || !isOwn || !INT32.test(id.type)) return [];
  const rows = blueprint.data(data).totalBytes / blueprint.data(data).bytes;
  const max = 2 ** (/unsigned|uint/i.test(id.type) ? 32 : 31);
  const params = { ...placeOf(table, id), rows, max };
  return rows > max ? [failure({ rule: "id-too-small", params }, table.line)] : [];
}

function filesInRows(blueprint: Blueprint, mains: readonly Placement[]): Fault[] {
  if (!Object.keys(blueprint.task.data).some((it) => blueprint.data(it).isFile)) return [];
  return tablesInDatabases(blueprint).flatMap((table) => {
    const isAboutFiles = mains.some((it) => it.table === table && it.entity.describesFiles);
    return table.columns
      .filter((it) => holdsFile(it, isAboutFiles))
      .map((it) => failure({ rule: "file-in-row", params: placeOf(table, it) }, table.line));
  });
}

function placeOf(table: WrittenEntity, { name }: WrittenColumn): { table: string; column: string } {
  return { table: table.name, column: name };
}
