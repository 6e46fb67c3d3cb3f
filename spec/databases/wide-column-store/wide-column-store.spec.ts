/** Properties of `wide-column-store`. Rule numbers refer to its README.md. */
import {
  arg,
  awkward,
  call,
  defineSpec,
  FRAGILE_TEXT,
  scripts,
  system,
  withSteps,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/wide-column-store/stub.ts";
import { tombstoneCases, sizeCases } from "./cases.ts";
import { distinct, MemoryDisk, NaiveTable } from "./model.ts";

const partition = arg.wide(arg.oneOf(["p", "p", "p", "q"], [""]), awkward.key());
const key = arg.key(["a", "b", "c"]);
const columns = arg.oneOf<Stub.Columns>(
  [{ x: "1" }, { x: "2" }, { y: "1" }, { x: "10", y: "" }],
  [{ "": "" }],
);
const time = arg.integer(0, 2e15, [2, 1, 3, 0, 10]);
const wholePartition = [4, ["p"], [""], [9]] as const;

const mixed = scripts({
  writes: {
    put: [6, partition, key, columns, time],
    deleteRow: [3, partition, key, time],
    purge: [1, time],
    reopen: [1],
  },
  reads: {
    slice: [4, partition, arg.oneOf(["", "b", "aa"], ["B"]), arg.integer(0, 1e6, [9, 1, 2, 0])],
    search: [2, ["x", "y"], ["1", "2", ""]],
  },
  maxSize: 300,
  historySteps: 400,
});

const oneRow = mixed.with({
  writes: { put: [6, ["p"], ["a"], columns, time], deleteRow: [3, ["p"], ["a"], time] },
  reads: { slice: wholePartition },
});
const plainPut = [6, partition, key, [{ x: "1" }, { x: "1", y: "1" }], [1]] as const;
const numbers = Array.from({ length: 320 }, (_, i) => `${i}`);
const longAndWide = {
  setup: {},
  steps: [
    call("put", "q", "a", Object.fromEntries(numbers.map((it) => [`c${it}`, it])), 1),
    call("slice", "q", "", 1),
    ...numbers.map((row) => call("put", "p", row, { x: "1" }, 1)),
    call("slice", "p", "", 1_000),
  ],
};
/** Texts that JSON escapes, or that compare in another way as numbers or in a dictionary. */
const TEXTS = ["a", "B", "A", "9", "10", "", "é", "f", 'x"\n\\', "null", FRAGILE_TEXT];
const ties = TEXTS.map((first) => ({
  setup: {},
  steps: TEXTS.flatMap((second, at) => [
    ...[first, second].map((x) => call("put", "p", "a", { x }, at)),
    call("slice", "p", "", 9),
  ]),
}));
const searches = TEXTS.map((name) => ({
  setup: {},
  steps: [
    ...TEXTS.map((value, i) => call("put", name, `k${i}`, { [name]: value }, 1)),
    ...TEXTS.map((value) => call("search", name, value)),
  ],
}));
/** A tombstone arrives after a purge that would have forgotten it. */
const lateTombstones = [2, 3, 9].map((before) => ({
  setup: {},
  steps: [
    call("purge", 9),
    call("deleteRow", "p", "a", 2),
    call("purge", before),
    call("put", "p", "a", { x: "1" }, 1),
    call("slice", "p", "", 9),
  ],
}));
const odd = ["__proto__", "constructor"];

defineSpec<typeof Stub>("wide-column-store", ({ WideTable }, check) => {
  const ignores = ["put", "deleteRow", "purge"];
  const tables = system(
    { WideTable },
    (it) => {
      const disk = new MemoryDisk();
      return () => {
        const table = new it.WideTable(disk);
        return withSteps(table, {
          search: (column: string, value: string) =>
            table
              .search(column, value)
              .toSorted((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1)),
          rowsOnDisk: () =>
            distinct(
              disk
                .partitions()
                .flatMap((name) => [...disk.scan(name, "")].map(([row]) => [name, row])),
            ),
        });
      };
    },
    { ignores },
  );
  const likeNaive = tables.against(() => {
    const naive = new NaiveTable();
    return () => naive;
  });

  check.model(
    "slices",
    {
      claim: "a slice is the first rows of a partition from a key on",
      rule: 1,
      points: 10,
      runs: 30,
    },
    mixed.only("put", "slice").with({ writes: { put: plainPut }, stories: [longAndWide] }),
    likeNaive,
  );

  check.model(
    "cells",
    {
      claim: "each cell shows its newest write, or the greater on a tie",
      rule: 2,
      points: 20,
      runs: 40,
    },
    oneRow.only("put", "slice").with({ stories: ties }),
    likeNaive,
  );

  check.model(
    "tombstones",
    { claim: "a delete hides the writes up to its timestamp", rule: 3, points: 20, runs: 40 },
    oneRow.only("put", "deleteRow", "slice"),
    likeNaive,
  );

  check.model(
    "purge",
    {
      claim: "purge forgets old tombstones, and nothing else",
      rule: 4,
      points: 15,
      runs: 50,
      cases: tombstoneCases({ WideTable }),
    },
    oneRow.only("put", "deleteRow", "purge", "slice").with({
      writes: { purge: [3, time] },
      reads: { rowsOnDisk: [1] },
      stories: [
        {
          setup: {},
          steps: [call("deleteRow", "p", "a", 2), call("purge", 3), call("rowsOnDisk")],
        },
        {
          setup: {},
          steps: [
            ...numbers.map((_, at) => call("deleteRow", "p", "a", at)),
            call("purge", 999),
            call("rowsOnDisk"),
          ],
        },
        {
          setup: {},
          steps: [
            call("deleteRow", "p", "a", 2),
            call("put", "p", "a", { x: "1" }, 3),
            call("purge", 3),
            call("put", "p", "a", { y: "1" }, 0),
            call("slice", "p", "", 9),
          ],
        },
        ...lateTombstones,
      ],
    }),
    likeNaive,
  );

  check.model(
    "search",
    { claim: "search finds a value in every partition", rule: 5, points: 5, runs: 30 },
    mixed.only("put", "search").with({ writes: { put: plainPut }, stories: searches }),
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "reads skip deleted rows, also after a restart",
      rule: [1, 3, 6],
      points: 22,
      runs: 40,
      cases: sizeCases({ WideTable }),
      swarmRuns: 80,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "any-names",
    { claim: "any string is a name", rule: 8, points: 2, runs: 20, polish: true },
    mixed.with({
      writes: { put: [6, odd, odd, odd.map((name) => ({ [name]: "1" })), time] },
      reads: { slice: [3, odd, [""], [9]], search: [1, odd, ["1"]] },
    }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "tables share nothing", rule: 8, points: 2, runs: 10, polish: true },
    mixed.withoutSweep(),
    { ...tables, except: ["arguments", "results"] },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad number is refused", rule: 8, points: 4, polish: true },
    {
      given: () => {
        const table = new WideTable(new MemoryDisk());
        table.put("p", "a", { x: "1" }, 1);
        return table;
      },
      unchanged: (table) => table.slice("p", "", 9),
      RangeError: [-1, 1.5, Number.NaN].flatMap((bad) => [
        call("put", "p", "b", { x: "2" }, bad),
        call("deleteRow", "p", "a", bad),
        call("slice", "p", "", bad),
        call("purge", bad),
      ]),
    },
  );
});
