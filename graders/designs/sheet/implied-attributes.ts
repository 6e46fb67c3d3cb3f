import {
  type DesignNote,
  type Hop,
  isCacheRead,
  isDurableWrite,
  type Path,
  type SheetKeys,
} from "../design/design.ts";
import type { WrittenEntity } from "../design/written-entity.ts";
import type { AttributeName } from "../task/attributes.ts";
import type { DesignTask } from "../task/design-parts.ts";
import { isLookalike, purposeOf } from "../text/field-purpose.ts";

/** An attribute of a step that another part of the sheet states, with the words that do so. */
interface Implied {
  readonly hop: Hop;
  readonly name: AttributeName;
  readonly value: string;
  readonly written: string;
}

/** Gives steps the attributes that the tables and the API state, so that no rule asks again. Lists each reading. */
export function addImpliedAttributes(task: DesignTask, keys: SheetKeys, path: Path): DesignNote[] {
  const all = [...fromTables(task, keys, path), ...fromApi(task, keys, path)];
  for (const { hop, name, value } of all) Object.assign(hop.attributes, { [name]: value });
  return all.map(({ hop, name, value, written }) => ({
    line: hop.line,
    rule: "attribute-implied",
    params: { name, value, written },
  }));
}

function fromTables(
  task: DesignTask,
  { model }: SheetKeys,
  { request = "", hops }: Path,
): Implied[] {
  const writes = hops.filter(({ verb, branch }) => verb === "write" && branch !== "rare");
  const statesKey = writes.some(({ attributes }) => attributes.key !== undefined);
  const implied: Implied[] = [];
  for (const [name, { entity = "", once, writtenBy }] of Object.entries(task.data)) {
    const hop = writes.find((it) => it.name === name && isDurableWrite(it));
    const [main] = model.placements.get(entity) ?? [];
    if (hop === undefined || main === undefined || main.field !== undefined) continue;
    const { table } = main;
    const [key, id] = [idempotencyKeyOf(table), uuidKeyOf(table)];
    if (key !== undefined && !statesKey && once !== undefined && writtenBy.includes(request))
      implied.push({ hop, name: "key", value: "caller", written: `${table.name}.${key} unique` });
    if (
      id !== undefined &&
      hop.attributes.id === undefined &&
      task.requests[request]?.creates?.includes(name)
    )
      implied.push({ hop, name: "id", value: "uuid", written: `${table.name}.${id} uuid` });
  }
  return implied;
}

function idempotencyKeyOf({ columns }: WrittenEntity): string | undefined {
  return columns.find(
    ({ name, isUnique }) => isUnique && purposeOf(name) === "key" && !isLookalike(name),
  )?.name;
}

function uuidKeyOf({ columns }: WrittenEntity): string | undefined {
  const [key, ...others] = columns.filter(({ isPrimary }) => isPrimary);
  return others.length === 0 && /uuid/i.test(key?.type ?? "") ? key?.name : undefined;
}

/** How long a browser keeps the response. It keeps no temporary redirect, unless a header says so. */
function fromApi(
  task: DesignTask,
  { operations }: SheetKeys,
  { request = "", hops }: Path,
): Implied[] {
  const { operation = "", maxAge } = task.requests[request] ?? {};
  const hop = hops.find(({ from, to }) => from !== to);
  if (hop === undefined || hop.attributes.browser !== undefined) return [];
  if (maxAge === undefined || !hops.some(isCacheRead)) return [];
  const text = operations.get(operation)?.all ?? "";
  const mayBeKept = /max-age|expires:|\b30[18]\b/i.test(text);
  const [written, seconds = "0"] =
    /no-store|no-cache/i.exec(text) ??
    (mayBeKept ? /max-age=(\d+)(?=$|, |[;)}"])/im : /\b30[237]\b/).exec(text) ??
    [];
  return written === undefined ? [] : [{ hop, name: "browser", value: `${seconds}s`, written }];
}
