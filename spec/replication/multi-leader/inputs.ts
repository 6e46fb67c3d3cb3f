/** Scripts of calls for `multi-leader`. */
import {
  arg,
  call,
  type CallTable,
  FRAGILE_TEXT,
  scripts,
  type Script,
  type Step,
} from "kata/harness";

export interface Setup {
  /** The caller overwrites its options, and freezes its arguments. */
  readonly isRude?: boolean;
}

const key = arg.key(["x", "y"]);
const value = arg.value(["1", "2", "10", "a", "B"], ["", "null", FRAGILE_TEXT]);

export function writesAmong(...ids: string[]): CallTable {
  const node = { ...arg.each(ids), enumerated: 2, largest: ids[0]! };
  const receiver = [...ids.slice(1), ids[0]!, ids[1]!];
  const since = arg.optional([1, 1, 2, 3]);
  return {
    put: [8, node, key, value],
    ship: [8, node, receiver, since],
    delete: [2, node, key],
    setClock: [4, node, arg.integer(0, 1e15, [1, 0, 2, 9, 10])],
    lose: [1, node, since],
    again: [2, receiver, [1, 2, 3, 5]],
    regroup: [1, receiver, ["backward", "in one list", "one by one"]],
  };
}

export const mixed = scripts<Setup>({
  // Each call without a key multiplies the cost of the sweep.
  writes: { ...writesAmong("a", "B", "a1"), lose: 0, regroup: 0 },
  reads: { values: [4, key], get: [4, key] },
  maxSteps: 40,
  historySteps: 120,
  maxSize: 100,
});

export const lossy = mixed.with({ writes: writesAmong("a", "B", "a1") });

const story = (...steps: Step[][]): Script<Setup, Step> => ({
  setup: {},
  steps: [...steps.flat(), call("ship", "a", "B"), call("values", "x"), call("get", "x")],
});
const put = (id: string, ms: number, text: string, on = "x"): Step[] => [
  call("setClock", id, ms),
  call("put", id, on, text),
];
const times = (count: number, steps: Step[]): Step[] => Array<Step[]>(count).fill(steps).flat();

export const STAMPS = [
  story(put("B", 3_600_000, "old"), [call("ship", "B", "a")], put("a", 0, "new")),
  story(put("a", 0, "1"), put("a", 2 ** 32, "2"), put("B", 2 ** 32 - 1, "3")),
  story(put("B", 1, "1"), [call("ship", "B", "a"), call("delete", "a", "x")]),
  story(put("a", 9, "1"), put("B", 10, "")),
  story(put("a", 0, "1"), put("B", 0, "2")),
  story(put("a", 100, "1"), put("a", 90, "2"), put("B", 95, "3")),
  story([call("setClock", "a", 200), call("delete", "a", "x")], put("B", 199, "4")),
  // A stamp on another key lifts a's write to (105, 3), above B's (105, 2).
  story(
    put("a", 105, "1", "z"),
    times(3, put("c", 105, "1", "y")),
    [call("ship", "c", "a")],
    put("a", 90, "2"),
    times(3, put("B", 105, "3")),
  ),
  // Receiving makes no stamp, whatever the clock shows.
  story(
    put("B", 5, "1", "y"),
    [call("setClock", "a", 50), call("ship", "B", "a")],
    put("a", 6, "2"),
    put("B", 7, "3"),
  ),
  // A count must not spill into the milliseconds, nor be lost beside them.
  story(times(1_100, [call("put", "a", "x", "1")]), put("B", 1, "2")),
  story(times(10, put("a", 1e15, "1")), times(11, put("B", 1e15, "2"))),
];

const NINE = ["B", "b", "n1", "n11", "n2", "1", "11", "9", "A"];

/** Ten nodes, and IDs that run into their counts if the two are joined. */
export const CROWDS = [
  story(
    ...NINE.map((id) => [call("put", id, "x", id), call("ship", id, "a")]),
    [call("values", "x"), call("put", "a", "x", "all")],
    NINE.map((id) => call("ship", "a", id)),
  ),
  ...[11, 12].map((count) =>
    story(
      times(count, [call("put", "a", "x", "1")]),
      times(count - 10, [call("put", "a1", "x", "2"), call("put", "1a", "x", "3")]),
      [call("ship", "a1", "a"), call("ship", "1a", "a")],
    ),
  ),
];

/** An old batch arrives after a newer one. */
export const LATE_BATCHES = [call("put", "B", "x", "2"), call("delete", "B", "x")].flatMap(
  (write) =>
    [[call("again", "a", 1), call("again", "a", 2)], [call("regroup", "a", "backward")]].map(
      (late) => story(put("B", 0, "1"), [call("lose", "B"), write, call("lose", "B")], late),
    ),
);
