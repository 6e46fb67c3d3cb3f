import type { DesignTask } from "../../task/design-parts.ts";
import type { System } from "../../task/system.ts";
import { valuesAt } from "../../task/values-at.ts";
import type { Problem } from "./problem.ts";
import { unknownNames } from "./unknown-names.ts";

/** The names in lookups and indexes that are no column of their table. */
export function unknownColumns(system: System, task: DesignTask): Problem[] {
  const inLookups = ["by.*", "knows.*", "order", "returns"].map((it) => `design.lookups.*.${it}`);
  const ofLookups = (task.lookups ?? []).flatMap(({ data, entities: ids }, at) => {
    const { entity, shardKeys = {} } = task.data[data] ?? {};
    const own = system.entities.filter(({ id }) => (ids ?? [entity]).includes(id));
    // Data without an entity has only the columns that its lookups name.
    if (own.length === 0) return [];
    const columns = own.flatMap((it) => it.columns.map(({ name }) => name));
    const named = valuesAt(system, ...inLookups).filter(({ place }) => place[2] === at);
    return unknownNames(named, "column", [...new Set([...columns, ...Object.keys(shardKeys)])]);
  });
  const inEntities = valuesAt(system, "entities.*.indexes.*.*", "entities.*.identity.*");
  const ofEntities = system.entities.flatMap(({ id, columns }) =>
    unknownNames(
      inEntities.filter(({ place }) => place[1] === id),
      "column",
      columns.map(({ name }) => name),
    ),
  );
  return [...ofLookups, ...ofEntities];
}
