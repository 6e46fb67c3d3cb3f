import { type Box, capacityOf } from "../../design/design.ts";

const PURPOSE = /\b(?:archives?|analytics|audit|backups?|lake|warehouse)\b/i;
/** Warehouses by name, since a sheet may state another kind for them. */
const WAREHOUSE =
  /\b(?:warehouse|olap|hive|big ?query|snowflake|redshift|click ?house|druid|pinot)\b/i;

/** Whether people or tools outside the design read a box, as its kind, product or name says. It needs no drawn reader. */
export function isArchive(box: Box): boolean {
  if (box.kind === "object" || box.kind === "warehouse") return true;
  const { role, isDurable } = capacityOf(box);
  if (role !== "store" || isDurable !== true) return false;
  return PURPOSE.test(box.name) || WAREHOUSE.test(`${box.name} ${box.product ?? ""}`);
}
