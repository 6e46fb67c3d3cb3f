import { dependencies, type Anomaly, type Edge, type EdgeKind } from "./dependencies.ts";
import type { Transaction } from "./history.ts";
import { shortestCycle } from "./shortest-cycle.ts";

export type CycleName = "G0" | "G1c" | "G-single" | "G2";

/** The verdict of `serializable`, with the anomaly if it found one. */
export type SerializableResult =
  | { readonly verdict: "ok" }
  | {
      readonly verdict: "violation";
      /** The name of a cycle that depends on real-time order ends in `-realtime`. */
      readonly anomaly: Anomaly | CycleName | `${CycleName}-realtime`;
      /** Transaction IDs. In a cycle, each precedes the next, and the last precedes the first. */
      readonly transactions: readonly number[];
      /** The explanation, with one line for each edge of a cycle. */
      readonly story: readonly string[];
    };

/**
 * The kinds of cycle, most severe first: their allowed edges and their maximum number of `rw`
 * edges.
 */
const CYCLES: readonly [name: CycleName, kinds: readonly EdgeKind[], maxRw: number][] = [
  ["G0", ["ww"], 0],
  ["G1c", ["ww", "wr"], 0],
  ["G-single", ["ww", "wr"], 1],
  ["G2", ["ww", "wr", "rw"], Infinity],
];

/**
 * Whether the committed transactions have a serial order in which each would have read and appended
 * what it did; with `strict`, an order consistent with real time. If not, the anomaly is named
 * after Adya (1999) and Kingsbury and Alvaro (2020), with a shortest cycle of the most severe kind.
 * O(n + edges), or O(n^2) with `strict`.
 * @throws RangeError when an element is appended twice to one key, or a return is not after its call.
 */
export function serializable(
  transactions: readonly Transaction[],
  { strict = false }: { readonly strict?: boolean } = {},
): SerializableResult {
  for (const { id, call, ret } of transactions) {
    if (!(call < ret)) throw new RangeError(`transaction ${id}: ${call} is not before ${ret}`);
  }
  const found = dependencies(transactions);
  const idOf = (place: number): number => transactions[place]!.id;
  if ("fault" in found) {
    const { anomaly, transactions: places, what } = found.fault;
    const story = [`T${idOf(places.at(-1)!)} ${what}`];
    return { verdict: "violation", anomaly, transactions: places.map(idOf), story };
  }
  const cycle =
    worstCycle(transactions.length, found.edges, []) ??
    (strict ? worstCycle(transactions.length, found.edges, realTime(transactions)) : undefined);
  if (cycle === undefined) return { verdict: "ok" };
  const { name, edges } = cycle;
  return {
    verdict: "violation",
    anomaly: edges.some(({ kind }) => kind === "realtime") ? `${name}-realtime` : name,
    transactions: edges.map(({ from }) => idOf(from)),
    story: edges.map(({ from, to, why }) => `T${idOf(from)} < T${idOf(to)}: T${idOf(to)} ${why}`),
  };
}

function worstCycle(
  count: number,
  edges: readonly Edge[],
  clock: readonly Edge[],
): { name: CycleName; edges: readonly Edge[] } | undefined {
  for (const [name, kinds, maxRw] of CYCLES) {
    const free = [...edges.filter(({ kind }) => kinds.includes(kind)), ...clock];
    const once = maxRw === 1 ? edges.filter(({ kind }) => kind === "rw") : [];
    const cycle = shortestCycle(count, free, once);
    if (cycle !== undefined) return { name, edges: cycle };
  }
  return undefined;
}

/** An edge from each committed transaction to each one that began after it. */
function realTime(transactions: readonly Transaction[]): Edge[] {
  return transactions.flatMap((before, from) =>
    before.status !== "ok"
      ? []
      : transactions.flatMap((after, to): Edge[] =>
          after.status !== "fail" && before.ret < after.call
            ? [{ kind: "realtime", from, to, why: "began after the other had committed" }]
            : [],
        ),
  );
}
