/** Builds a loader whose `batch` the timeline controls. */
import { withSteps } from "kata/harness";
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/databases/query-batching/stub.ts";
import type { Setup } from "./inputs.ts";

export function openLoader(
  it: Pick<typeof Stub, "BatchLoader">,
  { ignoresCase, ...options }: Setup,
  t: Timeline,
): object {
  const port = t.port<[unknown[]], string>("batch");
  let isInside = false;
  const loader = new it.BatchLoader<unknown, unknown>({
    ...options,
    ...(ignoresCase && { cacheKey: (key) => String(key).toLowerCase() }),
    scheduler: t.scheduler,
    batch([...keys]) {
      if (isInside) t.log("batch is called before the load returns");
      return port(keys).then((kind) => answer(kind, keys) as unknown[]);
    },
  });
  const inside = <T>(load: () => T): T => {
    isInside = true;
    try {
      return load();
    } finally {
      isInside = false;
    }
  };
  return withSteps(loader, {
    load: (key: unknown) => inside(() => loader.load(key)),
    loadMany: (keys: unknown[]) =>
      inside(() => loader.loadMany([...keys])).then((all) => all.map(show)),
  });
}

/** The message of a `TypeError` is free. */
function show(value: unknown): unknown {
  return value instanceof TypeError
    ? "a TypeError"
    : value instanceof Error
      ? `an Error: ${value.message}`
      : value;
}

function answer(kind: string, keys: readonly unknown[]): unknown {
  const values: unknown[] = keys.map((key) => `${String(key)}:${kind}`);
  const errorAt = (i: number): unknown[] => {
    const name = `NoRow(${String(keys.at(i))})`;
    return values.with(i, Object.assign(new Error(name), { name }));
  };
  if (kind === "a rejection with text") return Promise.reject("no");
  if (kind === "an Error first") return errorAt(0);
  if (kind === "an Error last") return errorAt(-1);
  if (kind === "too few values") return values.slice(1);
  if (kind === "too many values") return [...values, "extra"];
  if (kind === "text") return "x".repeat(keys.length);
  if (kind === "falsy values") return keys.map((_, i) => [undefined, null, 0, ""][i % 4]);
  return kind === "null" ? null : values;
}
