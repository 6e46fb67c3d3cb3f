/** Properties of `sparse-index`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  awkward,
  call,
  defineSpec,
  FRAGILE_TEXT,
  holds,
  inSwarm,
  perform,
  type Step,
  system,
} from "kata/harness";
import type * as Stub from "../../../katas/databases/sparse-index/stub.ts";
import { sizeCases, scanCases } from "./cases.ts";

/** The keys of each page, with spaces between them. */
interface Setup {
  readonly pages: readonly string[];
}

const VALUES = ["v0", "v1", FRAGILE_TEXT];

function rowsOf({ pages }: Setup): Stub.Row[][] {
  let row = 0;
  return pages.map((page) => page.split(" ").map((key) => ({ key, value: VALUES[row++ % 3]! })));
}

class MemoryFile implements Stub.PageFile {
  readonly pageCount: number;
  reads = 0;
  readonly #pages: Stub.Row[][];

  constructor(setup: Setup) {
    this.#pages = rowsOf(setup);
    this.pageCount = setup.pages.length;
  }

  read(page: number): Stub.Row[] {
    const rows = this.#pages[page];
    if (!rows) throw new Error(`the file has no page ${page}`);
    this.reads += 1;
    return rows.map((row) => ({ ...row }));
  }
}

const scanOf = (rows: Stub.Row[]) => ({
  find: (key: string) => rows.filter((row) => row.key === key),
  range: (from: string, to: string) => rows.filter(({ key }) => from <= key && key < to),
  findByValue: (value: string) => rows.filter((row) => row.value === value),
});

/** Hardly any key fits between two of these. */
const neighbors = fc.constantFrom("a", "a\0", "a\tb", "a!", "A", "aa", ...awkward.longKeys(201));
const key = inSwarm<string>(
  fc.constantFrom("a", "b", "c", "d", "e", "bb", "B", "10", "9", "é"),
  neighbors,
);
const find = key.map((it) => call("find", it));
const range = fc.tuple(key, key).map((bounds) => call("range", ...bounds));
const findByValue = fc.constantFrom(...VALUES, "v", "a", "").map((it) => call("findByValue", it));

/** Sorts the keys, and cuts them into pages. */
const files = fc
  .array(fc.tuple(key, fc.boolean()), { maxLength: 24, size: "max" })
  .map((drawn): Setup => {
    const pages: string[][] = [];
    for (const [i, it] of drawn
      .map(([first]) => first)
      .sort()
      .entries()) {
      if (i === 0 || drawn[i]![1]) pages.push([]);
      pages.at(-1)!.push(it);
    }
    return { pages: pages.map((page) => page.join(" ")) };
  });

/**
 * Not `scripts`, which picks a setup from lists: no call changes an index, so it is the file that must
 * be generated and shrunk.
 */
const queries = (step: fc.Arbitrary<Step>) =>
  fc.record({ setup: files, steps: fc.array(step, { minLength: 1 }) });

const numbered = (i: number): string => `k${String(i).padStart(3, "0")}`;
const manyQueries = fc.constant({
  setup: { pages: Array.from({ length: 320 }, (_, i) => `${numbered(i)} ${numbered(i + 1)}`) },
  steps: Array.from({ length: 322 }, (_, i): Step => call("find", numbered(i))),
});
const manyRows = fc.constant({
  setup: { pages: Array.from({ length: 11_000 }, () => "a") },
  steps: [call("range", "a", "b") as Step],
});

defineSpec<typeof Stub>("sparse-index", ({ SparseIndex }, check) => {
  const indexes = system(
    { SparseIndex },
    (it, setup: Setup) => new it.SparseIndex(new MemoryFile(setup)),
  );
  const likeScan = indexes.against((setup) => scanOf(rowsOf(setup).flat()));

  check.model(
    "find",
    {
      claim: "find returns every row with the key",
      rule: 2,
      points: 25,
      cases: sizeCases({ SparseIndex }),
      once: [manyQueries],
    },
    queries(find),
    likeScan,
  );

  check.model(
    "range",
    { claim: "range returns every row between its bounds", rule: 3, points: 25, once: [manyRows] },
    queries(range),
    likeScan,
  );

  check.model(
    "find-by-value",
    {
      claim: "findByValue returns every row with the value",
      rule: 5,
      points: 10,
      runs: 40,
      cases: scanCases({ SparseIndex }),
    },
    queries(findByValue),
    likeScan,
  );

  check.property(
    "page-reads",
    { claim: "a query reads at most one page too many", rule: 4, points: 25, runs: 200 },
    fc.record({ setup: files, query: fc.oneof(find, range) }),
    ({ setup, query }) => {
      const file = new MemoryFile(setup);
      const index = new SparseIndex(file);
      const hasMatch = (rows: Stub.Row[]) =>
        (perform(scanOf(rows), query as never) as Stub.Row[]).length > 0;
      const needed = rowsOf(setup).filter(hasMatch).length;
      file.reads = 0;
      perform(index, query as never);
      holds(
        file.reads <= needed + 1,
        "pages read by the query",
        `at most ${needed + 1}: ${needed} with a matching row, and one more`,
        `${file.reads}`,
      );
    },
  );

  check.property(
    "one-pass",
    { claim: "building the index reads no page twice", rule: 1, points: 7, runs: 30 },
    files,
    (setup) => {
      const file = new MemoryFile(setup);
      void new SparseIndex(file);
      const { reads, pageCount } = file;
      holds(
        reads <= pageCount,
        "pages read by the constructor",
        `at most ${pageCount}`,
        `${reads}`,
      );
    },
  );

  check.refuses(
    "unsorted",
    { claim: "an unsorted file is refused", rule: 7, points: 5, polish: true },
    {
      given: () => ({
        indexOfPages: (pages: string[]) => new SparseIndex(new MemoryFile({ pages })),
      }),
      RangeError: [["b a"], ["b", "a"], ["a c", "b d"], ["a", "b d c e"], ["a", "B"]].map((pages) =>
        call("indexOfPages", pages),
      ),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "indexes share nothing", rule: 8, points: 3, runs: 20, polish: true },
    queries(fc.oneof(find, range, findByValue)),
    indexes,
  );
});
