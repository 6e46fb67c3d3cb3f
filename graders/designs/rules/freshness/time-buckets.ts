import type { Blueprint } from "../../calculate/blueprint.ts";
import type { WrittenEntity } from "../../design/written-entity.ts";
import { isTime, mentions } from "../../sheet/tables/column-kinds.ts";
import { tableLines } from "../../sheet/tables/table-text.ts";
import { secondsOf } from "../../task/attributes.ts";
import { nameWords } from "../../text/names.ts";
import { tablesOf } from "../tables/stored-tables.ts";

const UNITS = ["minute", "hour", "day"];
const BUCKET = [...UNITS, "bucket", "slot", "slice", "epoch", "start", "end"];
/** These may name a bucket, or else the whole window. */
const MAY_BE_BUCKET = [...BUCKET, "window", "period", "min", "hourly", "daily", "ring"];
const BOOKKEEPING = ["updated", "modified", "created", "expires", "ttl", "viewed", "seen"];

/**
 * The time that one row of some data covers, in its finest table: 0 for a time of any precision, and Infinity for a
 * row without a time. Undefined if the names do not tell.
 */
export function bucketSeconds(blueprint: Blueprint, data: string): number | undefined {
  const widths = tablesOf(blueprint, data).map((table) => bucketSecondsIn(blueprint, table));
  const known = widths.filter((it) => it !== undefined);
  const isKnown = known.includes(0) || (widths.length > 0 && known.length === widths.length);
  return isKnown ? Math.min(...known) : undefined;
}

/** Whether a table that kata has not matched with the task may hold time buckets. */
export function hasUnmatchedBuckets(blueprint: Blueprint): boolean {
  const { tables, placements } = blueprint.design.keys.model;
  const matched = new Set([...placements.values()].flat().map(({ table }) => table));
  return tables.some(
    (table) => !matched.has(table) && (bucketSecondsIn(blueprint, table) ?? Infinity) < Infinity,
  );
}

function bucketSecondsIn(blueprint: Blueprint, table: WrittenEntity): number | undefined {
  const { model } = blueprint.design.keys;
  const keyed = table.columns.filter(
    ({ isUnique, isKey, name }) => isUnique || (isKey && !mentions({ name }, BOOKKEEPING)),
  );
  const times = keyed.filter((it) => isTime(it) || mentions(it, BUCKET));
  const roles = [...model.placements.values()].flat().flatMap((it) => [...it.roles.values()]);
  const others = table.columns.filter((it) => !times.includes(it) && !mentions(it, BOOKKEEPING));
  const mayHideTime = others.some((it) => isTime(it) || !roles.includes(it));
  if (times.length === 0) {
    const isHinted = tableLines(model, table).some(({ text }) =>
      mentions({ name: text }, MAY_BE_BUCKET),
    );
    return isHinted || mayHideTime ? undefined : Infinity;
  }
  const widths = times.map(({ name }) => {
    const unit = UNITS.find((it) => nameWords(name).includes(it));
    return unit === undefined ? 0 : (secondsOf(`1${unit.charAt(0)}`) ?? 0);
  });
  return mayHideTime ? 0 : Math.min(...widths);
}
