/** Properties of `materialized-view`. Rule numbers refer to its README.md. */
import { call, defineSpec, notIntegersIn, system, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/databases/materialized-view/stub.ts";
import { sizeCases } from "./cases.ts";
import { extremes, large, mixed, oddNames, replays, sales, type Setup } from "./inputs.ts";
import { NaiveView } from "./model.ts";

/** Makes a step of each kind of change, which gets the next number. */
function fed(view: Stub.SalesByRegion, { stores }: Setup): object {
  // Each delivery gets objects of its own, whatever became of the earlier ones.
  const log: ((lsn: number) => Stub.Change)[] = [];
  const next = (change: (typeof log)[number]): boolean => view.apply(change(log.push(change)));
  const putStore = (id: string, region: string): boolean =>
    next((lsn) => ({ lsn, op: "putStore", row: { id, region } }));
  for (const [id, region] of Object.entries(stores)) putStore(id, region);
  return withSteps(view, {
    putStore,
    putSale: (id: string, store: string, amount: number) =>
      next((lsn) => ({ lsn, op: "putSale", row: { id, store, amount } })),
    deleteSale: (id: string) => next((lsn) => ({ lsn, op: "deleteSale", id })),
    deleteStore: (id: string) => next((lsn) => ({ lsn, op: "deleteStore", id })),
    replay(wanted: number): boolean {
      const lsn = Math.min(wanted, log.length);
      return lsn > 0 && view.apply(log[lsn - 1]!(lsn));
    },
    rows: () => view.rows().toSorted((a, b) => (a.region < b.region ? -1 : 1)),
  });
}

defineSpec<typeof Stub>("materialized-view", ({ SalesByRegion }, check) => {
  const views = system({ SalesByRegion }, (it, setup: Setup) => fed(new it.SalesByRegion(), setup));
  const likeNaive = views.against({ SalesByRegion: NaiveView });

  check.model(
    "sales",
    {
      claim: "the totals follow sales that come, change and go",
      rule: [1, 2],
      points: 20,
      runs: 30,
    },
    sales,
    likeNaive,
  );

  check.model(
    "extremes",
    { claim: "the runner-up replaces a lowest or highest sale", rule: 2, points: 15, runs: 20 },
    extremes,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "answers match the query as stores change",
      rule: [1, 3, 4],
      points: 30,
      runs: 40,
      swarmRuns: 80,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "replays",
    { claim: "a change that is delivered again has no effect", rule: 5, points: 15, runs: 30 },
    replays,
    likeNaive,
  );

  check.model(
    "large-tables",
    {
      claim: "the totals stay right in large tables",
      rule: [1, 2, 3],
      points: 10,
      runs: 1,
      cases: sizeCases({ SalesByRegion }),
    },
    large,
    likeNaive,
  );

  check.model(
    "any-names",
    { claim: "any string is an ID or a region", rule: 7, points: 2, runs: 20, polish: true },
    oddNames,
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a view", rule: 7, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    views,
  );

  const sale = (store: string, amount: number) =>
    ({ op: "putSale", row: { id: "a", store, amount } }) as const;
  check.refuses(
    "bad-input",
    { claim: "a gap or a bad number is refused", rule: 6, points: 5, polish: true },
    {
      given: () => {
        const view = new SalesByRegion();
        view.apply({ lsn: 1, op: "putStore", row: { id: "oslo", region: "north" } });
        view.apply({ lsn: 2, ...sale("oslo", 10) });
        return view;
      },
      unchanged: (view) => [view.lsn, view.rows()],
      RangeError: [
        ...[4, 1_000, 0, -1, 1.5, 2.5, Number.NaN, Infinity].flatMap((lsn) => [
          call("apply", { lsn, op: "deleteSale", id: "a" }),
          call("apply", { lsn, op: "putStore", row: { id: "oslo", region: "south" } }),
        ]),
        ...notIntegersIn(-1e9, 1e9).flatMap((amount) =>
          ["oslo", "unknown"].map((store) => call("apply", { lsn: 3, ...sale(store, amount) })),
        ),
      ],
    },
  );
});
