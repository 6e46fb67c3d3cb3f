import type { System } from "../../task/system.ts";

/**
 * Reuses a system's last result while the other arguments, which are plain data or maps, stay the same.
 * An edit of the board changes neither the estimates nor the data model.
 */
export function rememberLast<Args extends unknown[], Result>(
  grade: (system: System, ...args: Args) => Result,
): (system: System, ...args: Args) => Result {
  const latest = new WeakMap<System, { key: string; result: Result }>();
  return (system, ...args) => {
    const key = JSON.stringify(args.map((it) => (it instanceof Map ? [...it] : it)));
    const known = latest.get(system);
    if (known?.key === key) return known.result;
    const result = grade(system, ...args);
    latest.set(system, { key, result });
    return result;
  };
}
