import type { Blueprint } from "../../designs/calculate/blueprint.ts";
import type { Placement } from "../../designs/model/bound-model.ts";
import { coreOperations } from "../../designs/resolve/api/asked-operations.ts";
import { operationText, withOperationText } from "../edit/edit-operation.ts";
import { findTable, writeTable } from "../../designs/syntax/board/edit-tables.ts";
import { addColumn, columnsOf } from "../line/own-names.ts";
import { entityLine } from "../../designs/resolve/model-answer.ts";
import { tableName } from "../../designs/resolve/tables/match-entities.ts";
import type { Entity, Operation } from "../../designs/problem/system.ts";
import { stringParams } from "../../designs/text/diagnostic.ts";
import { findName } from "../../designs/text/names.ts";
import { ownNameOf } from "../../designs/judge/verdict/in-own-words.ts";
import type { Subject } from "../../designs/judge/verdict/subject.ts";
import type { OpenItem } from "../../designs/advice/agenda/open-items.ts";

/**
 * Candidate worksheets that each add one reference table or operation, likeliest first. The last candidates add all
 * likely ones, and then all that an incomplete part requires.
 */
export function* borrowedParts(
  subject: Subject,
  blueprint: Blueprint,
  text: string,
  item: OpenItem,
): Generator<string> {
  const { system } = subject;
  const [finding] = item.findings;
  const part = item.kind === "write" ? item.part : finding?.part;
  const route = blueprint.routes.find(({ steps }) => steps.some(({ line }) => line === item.line));
  const atLine = blueprint.steps.filter(({ line }) => line === item.line);
  // A scenario question can need a column in any table, so consider the data of all steps.
  const isScenario = finding?.check.startsWith("question.") === true;
  const data = (isScenario ? blueprint.steps : atLine).map(({ name }) => name);
  const named = [
    finding?.lacksFieldOf,
    route?.task?.operation,
    ...item.findings.flatMap(stringParams),
    ...data,
  ];
  const { entities, placements } = blueprint.design.keys.model;
  const withOperation = (sheet: string, { id, http }: Operation): string => {
    const lines = operationText(system, sheet, id);
    return lines ? withOperationText(system, sheet, { ...lines, own: http }) : sheet;
  };
  const tables = entities.map((entity) => ({
    names: [entity.id, dataOf(blueprint, entity), placements.get(entity.id)?.[0]?.table.name],
    isRequired: entity.required && part === "dataModel",
    write: (sheet: string) => withTable(blueprint, sheet, entity),
  }));
  const operations = coreOperations(system).map((operation) => ({
    names: [operation.id, operation.label],
    isRequired:
      part === "api" &&
      (operation.required ||
        blueprint.design.keys.operations.has(operation.id) ||
        blueprint.routes.some((it) => it.task?.operation === operation.id && it.steps.length > 0)),
    write: (sheet: string) => withOperation(sheet, operation),
  }));
  for (const { name, ownName = name } of finding?.asks?.attribute === "column" ? atLine : [])
    if (findTable(text, ownName)) yield addColumn(text, ownName, "idempotencyKey", true);
  const lines = [...tables, ...operations];
  const required = lines.filter(({ isRequired }) => isRequired);
  const likely = lines.filter(({ names }) => names.some((it) => it && named.includes(it)));
  if (finding) for (const { write } of new Set([...likely, ...required])) yield write(text);
  for (const group of [likely, required])
    yield group.reduce((sheet, { write }) => write(sheet), text);
}

/** Gives the user's table the keys and columns of the reference table. Its names, other columns and indexes stay. */
export function withTable(blueprint: Blueprint, text: string, entity: Entity): string {
  const name = ownTableName(blueprint, entity);
  const table = findTable(text, name);
  const own = (column: string): string => ownColumnName(blueprint, text, entity, column);
  const columns = entity.columns.map((it) => ({ ...it, name: own(it.name) }));
  const others = (table?.columns ?? []).filter((it) =>
    columns.every((our) => our.name !== it.name),
  );
  const line = entityLine({
    ...entity,
    columns,
    indexes: entity.indexes?.map((it) => it.map(own)) ?? [],
  });
  const keys = table?.keys.filter(({ kind }) => kind === "primary" || kind === "unique") ?? [];
  const uniques = keys.map((it) => it.columns.join());
  const entries = [
    line.slice(line.indexOf("(") + 1, -1),
    ...others.map((it) => (uniques.includes(it.name) ? `${it.name} unique` : it.name)),
  ];
  for (const key of table?.keys ?? []) {
    const entry = `${key.kind} (${key.columns.join(", ")})`;
    const isSeparate = key.kind === "index" || (key.kind === "unique" && key.columns.length > 1);
    if (isSeparate && !line.includes(entry) && !line.includes(`${key.columns.join()} index`))
      entries.push(entry);
  }
  return writeTable(text, table?.ownPlace, `${name}(${entries.join(", ")})`)?.text ?? text;
}

function dataOf({ task }: Blueprint, entity: Entity): string {
  return (
    Object.keys(task.data).find((id) => task.data[id]?.entity === entity.id) ?? tableName(entity)
  );
}

/** What the user calls an entity, in their tables or else in their steps. */
export function ownTableName(blueprint: Blueprint, entity: Entity): string {
  const name = ownPlacement(blueprint, entity)?.table.name;
  return name ?? ownNameOf(blueprint, dataOf(blueprint, entity)) ?? tableName(entity);
}

/** What the user calls a column of a reference table. It keeps its name if their table lacks it. */
export function ownColumnName(
  blueprint: Blueprint,
  text: string,
  entity: Entity,
  column: string,
): string {
  const written = columnsOf(text, ownTableName(blueprint, entity));
  return (
    findName(written, column) ?? ownPlacement(blueprint, entity)?.roles.get(column)?.name ?? column
  );
}

function ownPlacement({ design }: Blueprint, entity: Entity): Placement | undefined {
  return design.keys.model.placements.get(entity.id)?.find((it) => !it.isEmbedded);
}
