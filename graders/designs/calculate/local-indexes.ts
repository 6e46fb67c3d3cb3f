import type { BoundModel } from "../model/bound-model.ts";
import type { Box } from "../model/design.ts";
import type { WrittenEntity } from "../model/written-entity.ts";
import type { Lookup } from "../problem/lookup.ts";
import { hasFact, productsOf } from "../problem/products.ts";
import type { Blueprint } from "./blueprint.ts";

/**
 * The requests that find some data only through a secondary index that each shard keeps for its own rows. They lack
 * the partition key `key`, so they have to ask every shard.
 */
export function readersOfLocalIndex(
  blueprint: Blueprint,
  box: Box,
  name: string,
  key: string,
): string[] {
  const { entity = "", shardKeys } = blueprint.data(name);
  const { model } = blueprint.design.keys;
  const [main, copy] = model.placements.get(entity) ?? [];
  const partition = main?.roles.get(key);
  if (main === undefined || partition === undefined || copy !== undefined) return [];
  const { table, roles } = main;
  const needsIndex = ({ by, knows }: Lookup): boolean => {
    if ([...by, ...knows].some((it) => it === key || roles.get(it) === partition)) return false;
    // The problem's `scatters` covers a lookup by anything but another partition key.
    const sought = by.filter((it) => it in shardKeys).map((it) => roles.get(it)?.name);
    const serving = table.keys.filter(({ columns }) => sought.includes(columns[0]));
    return serving.length > 0 && serving.every(({ kind }) => kind === "index");
  };
  const lookups = (blueprint.task.lookups ?? []).filter(({ data }) => data === name);
  const readers = lookups
    .filter(needsIndex)
    .flatMap((lookup) => lookup.in)
    .filter((id) => lookups.every((it) => !it.in.includes(id) || needsIndex(it)));
  const isLocal = readers.length > 0 && hasLocalIndexes(box) && !saysGlobal(model, table);
  return isLocal ? [...new Set(readers)] : [];
}

/** Whether a box names a product whose secondary indexes cover one shard each. A bare kind may have global ones. */
function hasLocalIndexes(box: Box): boolean {
  if (hasFact(box, "globalSecondaryIndex") || hasFact(box, "globalUniqueIndex")) return false;
  return box.kind === "sql" ? productsOf(box).length > 0 : hasFact(box, "noGlobalUniqueIndex");
}

/** Whether a table's lines call an index global, or have added one by an answer that may mean a second table. */
function saysGlobal({ lines, tables, reads }: BoundModel, table: WrittenEntity): boolean {
  if (reads.some((it) => it.isNewKey && it.table === table.name)) return true;
  const end = tables.find(({ line }) => line > table.line)?.line ?? Infinity;
  return lines.some(
    ({ line, text }) => line >= table.line && line < end && /\b(?:gsi\d*|global)\b/i.test(text),
  );
}
