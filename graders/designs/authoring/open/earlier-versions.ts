/** The values in which an earlier version differs from the next, by path. Null means that the value was absent. */
export type Differences = Readonly<Record<string, unknown>>;

/**
 * A definition's JSON with the differences of an earlier version put back. A path such as
 * `entities.links.columns.0` names a list element by its ID, its letter or its index.
 * @returns the first path that does not exist, if any
 */
export function restoreEarlier(definition: object, differences: Differences): string | undefined {
  for (const [path, value] of Object.entries(differences)) {
    const steps = path.split(".");
    const last = steps.pop() ?? "";
    const parent = steps.reduce<unknown>(childOf, definition);
    if (typeof parent !== "object" || parent === null || last === "__proto__") return path;
    if (!Array.isArray(parent)) {
      if (value === null) Reflect.deleteProperty(parent, last);
      else Reflect.set(parent, last, structuredClone(value));
      continue;
    }
    const at = parent.indexOf(childOf(parent, last));
    const restored = value === null ? [] : [structuredClone(value)];
    if (at === -1) parent.push(...restored);
    else parent.splice(at, 1, ...restored);
  }
  return undefined;
}

function childOf(parent: unknown, step: string): unknown {
  if (typeof parent !== "object" || parent === null) return undefined;
  if (Object.hasOwn(parent, step)) return Reflect.get(parent, step);
  if (!Array.isArray(parent)) return undefined;
  return parent.find((it) => childOf(it, "id") === step || childOf(it, "letter") === step);
}
