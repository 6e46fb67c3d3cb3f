import type { Blueprint, Route } from "../../calculate/blueprint.ts";
import { trafficOf } from "../../calculate/traffic.ts";
import { capacityOf, type Hop, isAwaited, isBatched } from "../../design/design.ts";
import { sum } from "../../quantity/score.ts";
import { type Fault, gate } from "../check.ts";

/** Reads and writes together. Below this, a few settings in object storage are fine. */
const MAX_OBJECT_ROWS_PER_SECOND = 10;
/** Below this, files in a wide-column store are a known design, as for a crawler's pages. */
const MAX_FILE_BYTES_IN_DATABASE = 1e15;

/** A request treats a queue or object storage as a database, or a database as object storage. */
export function misusedStores(blueprint: Blueprint, { task, hops }: Route): Fault[] {
  return hops.flatMap((hop) => {
    const { verb, name, to } = hop;
    const { isListed, isFile, totalBytes: bytes, entity } = blueprint.data(name);
    const params = { data: name, box: to.name };
    const isDatabase = to.kind === "sql" || to.kind === "kv";
    if (verb === "write" && isDatabase && isFile && bytes > MAX_FILE_BYTES_IN_DATABASE)
      return gate({ rule: "files-in-database", params: { ...params, bytes } }, hop);
    if (task?.isInternal !== false || !isListed) return [];
    if (verb === "read" && isAwaited(hop) && capacityOf(to).role === "broker")
      return gate({ rule: "queue-as-database", params }, hop);
    // A batch is one file, and so is whatever has no table, such as an index.
    const isRow = !isFile && !isBatched(hop) && (isAwaited(hop) || entity !== undefined);
    if (verb !== "write" || to.kind !== "object" || !isRow) return [];
    const perSecond = accessRate(blueprint, hop);
    return perSecond > MAX_OBJECT_ROWS_PER_SECOND
      ? gate({ rule: "rows-in-object-store", params: { ...params, perSecond } }, hop)
      : [];
  });
}

/** How often users' requests read or write this data in this box, on average. */
function accessRate(blueprint: Blueprint, { to, name }: Hop): number {
  return sum(
    blueprint.routes
      .filter(({ task }) => task?.isInternal === false)
      .flatMap((route) => [...trafficOf(blueprint, route, { isAverage: true })])
      .filter(([hop]) => hop.to === to && hop.name === name)
      .map(([, { perSecond }]) => perSecond),
  );
}
