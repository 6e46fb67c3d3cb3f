import type { Blueprint } from "../../calculate/blueprint.ts";
import { type DataModelVerdict, withoutMissingColumn } from "../../rules/tables/grade-tables.ts";
import { purposeOf } from "../../text/field-purpose.ts";
import type { DesignVerdict } from "../verdict/design-verdict.ts";

/** Restores the points for a missing idempotency-key column, if the design's retries are safe without it. */
export function withAcceptedKeys<Verdict extends DataModelVerdict>(
  verdict: Verdict,
  { checks }: DesignVerdict,
  blueprint: Blueprint,
): Verdict {
  const isPassed = (id: string): boolean => checks.find((it) => it.id === id)?.faults.length === 0;
  if (!isPassed("retry") || !isPassed("tables")) return verdict;
  const { entities, placements } = blueprint.design.keys.model;
  let result = verdict;
  for (const { id, columns } of entities) {
    const key = columns.find(({ name }) => purposeOf(name) === "key");
    const isKeyed = blueprint.hops.some(
      ({ name, attributes }) => blueprint.data(name).entity === id && attributes.key !== undefined,
    );
    if (key !== undefined && isKeyed && placements.get(id)?.[0] !== undefined)
      result = withoutMissingColumn(result, entities, id, key.name);
  }
  return result;
}
