/** Scripts of changes and reads for `materialized-view`. The spec numbers the changes. */
import { arg, awkward, call, type Script, scripts, type Step } from "kata/harness";
import { SeededRandom } from "kata/kit";

export interface Setup {
  /** The region of each store that is put before the first step. */
  readonly stores: Readonly<Record<string, string>>;
}

const OPEN = { oslo: "north", rome: "south", lima: "north" };
const sale = arg.key(["a", "b", "c", "d", "e"]);
const store = arg.wide(arg.oneOf(["oslo", "rome", "lima"], ["a"]), awkward.key());
const region = arg.wide(arg.oneOf(["north", "south"], ["oslo"]), awkward.key());
const amount = arg.wide(
  arg.value([10, 30, 5, 0, -5, 9, 100], [1e9, -1e9]),
  awkward.count(-1e9, 1e9),
);

export const mixed = scripts<Setup>({
  setup: { stores: [OPEN, {}, OPEN] },
  writes: {
    putSale: [6, sale, store, amount],
    deleteSale: [2, sale],
    putStore: [3, store, region],
    deleteStore: [2, store],
  },
  reads: { get: [3, region], rows: [2], lsn: 1 },
  maxSize: 300,
});

const times = (length: number, make: (i: number) => Step[]): Step[] =>
  Array.from({ length }, (_, i) => make(i)).flat();
const story = (...steps: Step[][]): Script<Setup, Step> => ({
  setup: { stores: OPEN },
  steps: steps.flat(),
});
const sell = (amounts: number[]): Step[] =>
  amounts.map((it, i) => call("putSale", `s${i}`, "oslo", it));
const remove = (i: number): Step[] => [call("deleteSale", `s${i}`), call("get", "north")];

export const sales = mixed.only("putSale", "deleteSale", "get", "rows").with({
  setup: { stores: [OPEN] },
  stories: [story(sell([5, -5]), [call("rows")], times(2, remove), sell([1]))],
});

/** Deletes a third of the sales from anywhere, and the rest from the lowest or the highest on. */
function drain(direction: number, offset = 0): Script<Setup, Step> {
  const random = new SeededRandom(1);
  const amounts = Array.from({ length: 150 }, () => offset + random.below(200) - 50);
  const rest = [...amounts.keys()]
    .slice(50)
    .sort((a, b) => direction * (amounts[a]! - amounts[b]!));
  return story(sell(amounts), times(50, remove), rest.flatMap(remove));
}

export const extremes = sales.with({
  writes: { putSale: [4, sale, ["oslo", "lima"], [1, 2, 3]] },
  stories: [drain(1), drain(-1), drain(1, -9e8), drain(-1, 9e8)],
});

export const replays = mixed.with({ writes: { replay: [6, [1, 2, 3, 8, 1_000]] } });

/** Fills the tables, moves sales and stores around, and deletes every sale. */
function busyYear(count: number, stores: number, regions: number): Script<Setup, Step> {
  const random = new SeededRandom(count);
  const place = (i: number): Step[] => [call("putStore", `t${i}`, `r${random.below(regions)}`)];
  const put = (i: number): Step[] => [
    call("putSale", `s${i}`, `t${random.below(stores)}`, random.below(1e9)),
  ];
  const read = (i: number): Step[] =>
    i % 40 === 0 ? [call("get", `r${random.below(regions)}`)] : [];
  return story(
    times(stores, place),
    times(count, put),
    times(200, (i) => [
      ...put(random.below(count)),
      ...(i % 40 === 0 ? place(i % stores) : []),
      ...read(i),
    ]),
    [call("rows"), call("replay", count)],
    times(count, (i) => [call("deleteSale", `s${i}`), ...read(i)]),
  );
}

export const large = sales.with({ stories: [busyYear(700, 3, 2), busyYear(400, 300, 300)] });

const odd = ["__proto__", "constructor", "a", "a:a", "", " "];
export const oddNames = mixed.with({
  writes: { putSale: [6, odd, odd, [1, 2]], putStore: [3, odd, odd] },
  reads: { get: [3, odd] },
  stories: [story([call("putStore", "oslo", "")], sell([1]), [call("get", ""), call("rows")])],
});
