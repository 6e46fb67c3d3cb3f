import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { type Hop, isOneMessage } from "../../design/design.ts";
import { normalizeName } from "../../text/names.ts";
import { hasName } from "../tables/picked-fields.ts";

/**
 * The write that stores the client's key for `row`, if that key is in another table and is only stored
 * in a later message. Until then, nothing recognizes a retry.
 */
export function lateKeyWrite(blueprint: Blueprint, { hops }: Route, row: Hop): Hop | undefined {
  const { column } = row.attributes;
  const hasColumn = ({ name }: Hop): boolean => {
    const table = blueprint.data(name).entity ?? normalizeName(name);
    const columns = blueprint.design.keys.tables.get(table) ?? [];
    const unique = columns.filter(({ isUnique }) => isUnique).map(({ written }) => written);
    return hasName(unique, column);
  };
  if (column === undefined || hasColumn(row)) return undefined;
  // Also recognize the write by `key=caller`, since its data name may differ from its table's.
  const isRecordOfKeys = ({ name, attributes }: Hop): boolean =>
    attributes.key === "caller" &&
    (name === blueprint.data(row.name).once?.guard || !blueprint.data(name).isListed);
  const first = hops.find(
    (hop) =>
      hop.verb === "write" && hop.name !== row.name && (hasColumn(hop) || isRecordOfKeys(hop)),
  );
  if (first === undefined || isOneMessage(first, row)) return undefined;
  return hops.indexOf(first) > hops.indexOf(row) ? first : undefined;
}
