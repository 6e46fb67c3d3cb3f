import type { BoundModel } from "../../design/bound-model.ts";
import { isSameKey } from "../../design/is-same-key.ts";
import type { DesignTask } from "../../task/design-parts.ts";
import { isRowId } from "./column-kinds.ts";

/** The user's columns that correspond to the data's partition keys. */
export function keyColumns(
  task: DesignTask,
  model: BoundModel,
  name: string,
): { key: string; column: string }[] {
  const { entity = "", shardKeys = {}, batchRows } = task.data[name] ?? {};
  const [placement] = model.placements.get(entity) ?? [];
  const listed = Object.entries(shardKeys).flatMap(([key, { synonyms }]) => {
    const columns = placement?.entity.columns ?? [];
    const role =
      columns.find((it) => isSameKey(it.name, key)) ??
      columns.find((it) => it.synonyms.some((word) => isSameKey(word, key))) ??
      columns.find((it) => synonyms.some((word) => isSameKey(word, it.name)));
    const column = placement?.roles.get(role?.name ?? "")?.name;
    return column === undefined ? [] : { key, column };
  });
  if (placement === undefined || batchRows === undefined) return listed;
  // Instead of a counter, the table may have a row for each event, with an ID such as `click_id`.
  const { table } = placement;
  const ids = table.columns.filter((it) => it.isPrimary && isRowId(placement.entity, table, it));
  return [...listed, ...ids.map((it) => ({ key: "id", column: it.name }))];
}
