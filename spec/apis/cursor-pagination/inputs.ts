/** Scripts and tables of `cursor-pagination`. */
import fc from "fast-check";
import { arg, scripts } from "kata/harness";
import type { Row } from "../../../katas/apis/cursor-pagination/stub.ts";
import type { Order } from "./model.ts";

export interface Setup {
  readonly maxLimit?: number;
}

export interface Walk {
  readonly rows: readonly Row[];
  readonly limit: number;
  readonly order: Order;
}

/** A locale, or a comparison as numbers, would reorder these. */
export const IDS = ["a", "b", "B", "10", "9", "a-b", "a-c", "Z"];
/** Inherited names, whatever a cursor might use as a separator or trim, and the longest IDs. */
export const ODD_IDS = [
  ...'__proto__ constructor a_b a|b a,b a:b a\nb % " \\ é 😀 \ufeffa \uffff ???>>>'.split(" "),
  ..."a b| |a| a|a |a.b|e\u0301|\u0000|\u2028".split("|"),
  ...["1", "2"].map((last) => last.padStart(256, "x")),
  ...["\u0001", "€"].map((unit) => unit.repeat(256)),
];
export const FEW_KEYS = [1, 0, 2, -1];
/** Rounding, truncating or splitting at "-" or "." changes these. */
export const EXACT_KEYS = [0.3, 0.1 + 0.2, 5e-324, 1e21, 2 ** 53, Number.MAX_VALUE]
  .concat(1.7e12 + 0.001, 1.7e12 + 0.002)
  .flatMap((key) => [key, -key]);

const id = arg.key(IDS.slice(0, 5), IDS.slice(5));
const limit = [1, 2, 3];

export const mixed = scripts<Setup>({
  setup: { maxLimit: arg.optional([3, 1_000]) },
  writes: { upsert: [7, id, arg.value(FEW_KEYS, EXACT_KEYS)], remove: [2, id] },
  reads: {
    nextPage: [4, limit],
    list: [3, arg.options({ limit, order: arg.optional(["asc", "desc"]) })],
    size: 1,
  },
  maxSteps: 40,
});

export function walks(ids: readonly string[], sortKeys: readonly number[]): fc.Arbitrary<Walk> {
  const row = fc.record({ id: fc.constantFrom(...ids), sortKey: fc.constantFrom(...sortKeys) });
  return fc.record({
    rows: fc.uniqueArray(row, { selector: (it) => it.id }),
    limit: fc.constantFrom(...limit),
    order: fc.constantFrom<Order>("asc", "desc"),
  });
}

export function numbered(length: number): Row[] {
  return Array.from({ length }, (_, i) => ({ id: `r${i}`, sortKey: i % 7 }));
}

/** Pages that end on both zeros, which sort as equal, and on the longest numbers and long IDs. */
export const oddWalks: fc.Arbitrary<Walk>[] = [1, 7, 49].flatMap((size) =>
  (["asc", "desc"] as const).map((order) => {
    const sortKeys = [0, -0, -0.000_001_234_567_890_123_456_7, 1];
    const rows = Array.from({ length: 4 * size + 4 }, (_, i) => ({
      id: `${i}`.padStart(i === 2 ? 255 : 1, "x"),
      sortKey: sortKeys[i % 4]!,
    }));
    return fc.constant({ rows, limit: size, order });
  }),
);

/** Each of the rows ends a page, in both orders. */
export function rowByRow(rows: readonly Row[]): fc.Arbitrary<Walk>[] {
  return (["asc", "desc"] as const).map((order) => fc.constant({ rows, limit: 1, order }));
}
