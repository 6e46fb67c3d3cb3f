import {
  type Step,
  isCacheRead,
  isDurableWrite,
  type Path,
  type SheetKeys,
} from "../model/design.ts";
import { relinked, withAttributes } from "../model/map-steps.ts";
import type { WrittenEntity } from "../model/written-entity.ts";
import type { AttributeName } from "../problem/attributes.ts";
import type { DesignTask } from "../problem/design-parts.ts";
import { purposeOf } from "../text/field-purpose.ts";
import type { PassContext } from "./pass.ts";
import { callerKeyOf, naturalKeyOf } from "./tables/repeated-keys.ts";

export const CACHE_DIRECTIVE: RegExp = /no-store|no-cache|max-age=(\d+)(?=$|, |[;)}"])/im;
const ABOUT_CACHING = /(?<!no-)cach(?!e-control)|max-age(?!=0)|\b(?:expires|keeps?|kept|ttl)\b/i;

/** A step attribute that is inferred from the worksheet's tables or API. `written` quotes the text that implies it. */
interface Implied {
  readonly step: Step;
  readonly name: AttributeName;
  readonly value: string;
  readonly written: string;
  /** The table, if `written` is one of its columns. */
  readonly table?: string;
}

/**
 * Adds to steps the attributes that the tables and the API imply, so that no rule asks for
 * them again. Each added attribute gets a remark.
 */
export function addImpliedAttributes(
  paths: readonly Path[],
  { assignment: { task }, keys, remarks }: PassContext,
): Path[] {
  return paths.map((path) => {
    const all = [...fromTables(task, keys, path), ...fromApi(task, keys, path)];
    for (const { step, ...params } of all)
      remarks.push({ line: step.line, rule: "attribute-implied", params });
    const steps = relinked(path.steps, (step) =>
      all
        .filter((it) => it.step === step)
        .reduce((before, { name, value }) => withAttributes(before, { [name]: value }), step),
    );
    return { ...path, steps };
  });
}

function fromTables(
  task: DesignTask,
  { model, operations }: SheetKeys,
  { request = "", steps }: Path,
): Implied[] {
  const writes = steps.filter(({ verb, branch }) => verb === "write" && branch !== "rare");
  const statesKey = writes.some(({ attributes }) => attributes.key !== undefined);
  const input = operations.get(task.requests[request]?.operation ?? "")?.input ?? "";
  const implied: Implied[] = [];
  for (const [name, { entity = "", once, writtenBy }] of Object.entries(task.data)) {
    const step = writes.find((it) => it.name === name && isDurableWrite(it));
    const [main] = model.placements.get(entity) ?? [];
    if (step === undefined || main === undefined || main.field !== undefined) continue;
    const { table } = main;
    const key = statesKey ? undefined : callerKeyOf(step, table, input);
    const id = uuidKeyOf(table);
    const natural = statesKey || key !== undefined ? undefined : naturalKeyOf(step, table);
    // A user's own question has no operations that could say which columns the caller sends.
    if (
      natural !== undefined &&
      task.brief?.guarantees.some((it) => it.kind === "at most once" && it.request.id === request)
    )
      implied.push({ step, name: "key", value: "row", written: natural, table: table.name });
    if (key !== undefined && once !== undefined && writtenBy.includes(request))
      implied.push({ step, name: "key", value: "caller", written: key, table: table.name });
    if (
      id !== undefined &&
      step.attributes.id === undefined &&
      task.requests[request]?.creates?.includes(name)
    )
      implied.push({ step, name: "id", value: "uuid", written: id, table: table.name });
  }
  return implied;
}

/**
 * Returns the table's primary key if it is a UUID and no other column is unique, apart from idempotency keys. If
 * another column is unique, such as a short code, the UUID says nothing about how that column is generated.
 */
function uuidKeyOf({ columns }: WrittenEntity): string | undefined {
  const [key, ...others] = columns.filter(
    (it) => it.isPrimary || (it.isUnique && purposeOf(it.name) !== "key"),
  );
  return key?.isPrimary && others.length === 0 && /uuid/i.test(key.type) ? key.name : undefined;
}

/** Whether an operation's text suggests that clients keep its response, as they keep a permanent redirect. */
export function mentionsCaching(text: string): boolean {
  return ABOUT_CACHING.test(text) || /\b30[18]\b|location|redirect|immutable/i.test(text);
}

/**
 * Infers the `browser` attribute (how long a browser caches the response) from the API's text.
 * A temporary redirect is not cached, unless a caching header says so.
 */
function fromApi(
  task: DesignTask,
  { operations }: SheetKeys,
  { request = "", steps }: Path,
): Implied[] {
  const { operation = "", maxAge } = task.requests[request] ?? {};
  const step = steps.find(({ from, to }) => from !== to);
  if (step === undefined || step.attributes.browser !== undefined) return [];
  if (maxAge === undefined || !steps.some(isCacheRead)) return [];
  const text = operations.get(operation)?.all ?? "";
  const [success = ""] = text.split(/(?<!=)\b[45]\d\d\b/);
  const temporary = /\b30[18]\b/.test(text) ? null : /\b30[237]\b/.exec(text);
  const [written, seconds = "0"] = CACHE_DIRECTIVE.exec(success) ?? temporary ?? [];
  // Infer nothing if the text says anything else about caching, since that may contradict the inferred value.
  if (written === undefined || ABOUT_CACHING.test(text.replace(written, ""))) return [];
  return [{ step, name: "browser", value: `${seconds}s`, written }];
}
