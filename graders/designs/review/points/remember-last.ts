import type { System } from "../../task/system.ts";

/**
 * Memoizes the last result for each system, since edits on the whiteboard rarely change estimates or tables. The other
 * arguments must be plain data or maps.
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
