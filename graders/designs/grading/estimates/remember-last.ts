import type { System } from "../../definition/system.ts";
import type { Worksheet } from "../../document/parse-worksheet.ts";
import type { Quantity } from "../../quantity/dimension.ts";

type Grader<Result> = (
  system: System,
  rows: Worksheet["rows"],
  assumptions: ReadonlyMap<string, Quantity>,
) => Result;

/** Reuses a system's last result while the rows stay the same, as they do when the board is edited. */
export function rememberLast<Result>(grade: Grader<Result>): Grader<Result> {
  const latest = new WeakMap<System, { key: string; result: Result }>();
  return (system, rows, assumptions) => {
    const key = JSON.stringify([[...rows], [...assumptions]]);
    const known = latest.get(system);
    if (known?.key === key) return known.result;
    const result = grade(system, rows, assumptions);
    latest.set(system, { key, result });
    return result;
  };
}
