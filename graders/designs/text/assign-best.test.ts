import fc from "fast-check";
import { expect, test } from "vitest";
import { assignBest } from "./assign-best.ts";

test("the assignment is optimal", () => {
  const matrix = fc
    .tuple(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 5 }))
    .chain(([rows, columns]) =>
      fc.array(fc.array(fc.nat(9), { minLength: columns, maxLength: columns }), {
        minLength: rows,
        maxLength: rows,
      }),
    );
  const best = (weights: number[][], taken: readonly number[] = []): number => {
    const [row, ...rest] = weights;
    if (row === undefined) return 0;
    const alone = best(rest, taken);
    return row.reduce(
      (max, weight, column) =>
        taken.includes(column) ? max : Math.max(max, weight + best(rest, [...taken, column])),
      alone,
    );
  };
  fc.assert(
    fc.property(matrix, (weights) => {
      const columns = assignBest(weights);
      const used = columns.filter((column) => column !== undefined);
      expect(new Set(used).size).toBe(used.length);
      const sum = columns.reduce<number>(
        (all, column, row) => all + (weights[row]?.[column ?? -1] ?? 0),
        0,
      );
      expect(sum).toBe(best(weights));
    }),
    { seed: 1 },
  );
});
