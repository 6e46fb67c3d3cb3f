/** Properties of `cursor-pagination`. Rule numbers refer to its README.md. */
import fc from "fast-check";
import {
  call,
  construct,
  defineSpec,
  equal,
  holds,
  isErrorNamed,
  neighbors,
  notIntegersIn,
  stringify,
  system,
  throws,
} from "kata/harness";
import type * as Stub from "../../../katas/apis/cursor-pagination/stub.ts";
import { reuseCases, sizeCases } from "./cases.ts";
import {
  EXACT_KEYS,
  FEW_KEYS,
  IDS,
  mixed,
  numbered,
  ODD_IDS,
  oddWalks,
  rowByRow,
  type Setup,
  type Walk,
  walks,
} from "./inputs.ts";
import { client, NaiveIndex, type Order, plain, sorted } from "./model.ts";

/** Among them "null" and "{}" in base64 and in hexadecimal. */
const FORGED = ["x", "0", "-", "_", "asc", "desc", "bnVsbA", "6e756c6c", "e30"];

defineSpec<typeof Stub>("cursor-pagination", ({ PagedIndex }, check) => {
  const paged = system({ PagedIndex }, (it, setup: Setup) => client(new it.PagedIndex(setup)), {
    ignores: ["upsert"],
  });
  const indexOf = (rows: readonly Stub.Row[], options?: Setup): Stub.PagedIndex => {
    const index = new PagedIndex(options);
    for (const row of rows) index.upsert({ ...row });
    return index;
  };

  /** Reads all pages, each from the index that `serverAfter` names, given the page before. */
  const walk = (
    { rows, limit, order }: Walk,
    serverAfter: (page: readonly Stub.Row[]) => Stub.PagedIndex,
  ): void => {
    const expected = sorted(rows, order);
    let page: Stub.Page | undefined;
    for (let from = 0; page?.nextCursor !== null; from += limit) {
      const cursor = page && { cursor: page.nextCursor };
      page = serverAfter(page?.items ?? []).list({ limit, order, ...cursor });
      const what = `page ${from / limit + 1}`;
      equal(page.items.map(plain), expected.slice(from, from + limit), what);
      equal(
        page.nextCursor === null,
        from + limit >= rows.length,
        `nextCursor === null on ${what}`,
      );
    }
  };
  const walkOneIndex = (input: Walk): void => {
    const index = indexOf(input.rows, { maxLimit: input.limit });
    walk(input, () => index);
  };

  check.property(
    "walk-equals-sort",
    {
      claim: "the pages of an unchanging index are its sorted rows; only the last has no cursor",
      rule: [2, 3, 4],
      points: 20,
      runs: 50,
      cases: sizeCases({ PagedIndex }),
      once: [fc.constant<Walk>({ rows: numbered(3_000), limit: 1_000, order: "desc" })],
    },
    walks(IDS, FEW_KEYS),
    walkOneIndex,
  );

  check.property(
    "exact-positions",
    {
      claim: "a cursor loses nothing of any sort key",
      rule: [2, 5],
      points: 10,
      once: [...oddWalks, ...rowByRow(EXACT_KEYS.map((sortKey, i) => ({ id: `r${i}`, sortKey })))],
      runs: 50,
    },
    walks(IDS, EXACT_KEYS),
    walkOneIndex,
  );

  check.property(
    "stable-under-writes",
    {
      claim: "a client still sees every row if the rows it has read are removed or move behind it",
      rule: 5,
      points: 20,
      cases: reuseCases({ PagedIndex }),
      runs: 50,
    },
    fc.tuple(walks(IDS, FEW_KEYS), fc.constantFrom("removed", "moved behind")),
    ([input, fate]) => {
      const index = indexOf(input.rows);
      walk(input, (page) => {
        for (const { id } of page) {
          if (fate === "removed") index.remove(id);
          else index.upsert({ id, sortKey: input.order === "asc" ? -9 : 9 });
        }
        return index;
      });
    },
  );

  check.model(
    "matches-model",
    { claim: "pages match a naive index while rows change", rule: [1, 2, 3, 4, 5], points: 27 },
    mixed,
    paged.against({ PagedIndex: NaiveIndex }),
  );

  check.property(
    "cursor-portability",
    { claim: "each page can come from another index", rule: 6, points: 12, runs: 30 },
    walks(IDS, FEW_KEYS),
    (input) => {
      let rows = input.rows;
      walk(input, () => indexOf((rows = rows.toReversed())));
    },
  );

  check.property(
    "odd-ids",
    {
      claim: "a cursor loses nothing of any ID",
      rule: 9,
      points: 2,
      polish: true,
      once: rowByRow(ODD_IDS.map((id) => ({ id, sortKey: 0 }))),
    },
    walks(ODD_IDS, [0, -0]),
    walkOneIndex,
  );

  check.vector(
    "cursor-hygiene",
    { claim: "cursors are safe in a URL; a bad one is refused", rule: 7, points: 4, polish: true },
    ["a", "???>>>", "\u0001".repeat(256), "€".repeat(256)].map((id) => ({ id, sortKey: -1.5 })),
    (row) => {
      const index = indexOf([row, { id: "last", sortKey: -2 }]);
      const own = index.list({ limit: 1 }).nextCursor ?? "";
      holds(/^[\w-]{1,4096}$/.test(own), "nextCursor", "1 to 4,096 of A-Z a-z 0-9 - _", own);
      const refuses = (cursor: string, what: string, order: Order = "desc"): void =>
        throws(() => index.list({ limit: 1, order, cursor }), "CursorError", what);
      refuses(own, 'a "desc" cursor with order "asc"', "asc");
      index.list({ limit: 1, cursor: own });
      refuses(own, 'a "desc" cursor with order "asc", right after it was used with "desc"', "asc");
      refuses(
        index.list({ limit: 1, order: "asc" }).nextCursor ?? "",
        'an "asc" cursor with "desc"',
      );
      const near = row.id === "a" ? neighbors(own) : [];
      const malformed = near.filter((it) => /[^\w-]/.test(it));
      for (const bad of [
        "",
        `${own}=`,
        `${own}\n`,
        ` ${own}`,
        own.padEnd(4_097, "0"),
        ...malformed,
      ]) {
        refuses(bad, `the cursor ${stringify(bad)}`);
      }
      const cut = Array.from({ length: 30 }, (_, at) => [own.slice(0, at), own.slice(at)]).flat();
      for (const cursor of [...FORGED, ...FORGED.map((it) => own + it), ...cut, ...near]) {
        try {
          index.list({ limit: 1, cursor });
        } catch (error) {
          const what = `the cursor ${stringify(cursor)}`;
          holds(
            error instanceof Error && isErrorNamed(error, ["CursorError"]),
            what,
            "a page or a CursorError",
            String(error),
          );
        }
      }
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a bad option, row or limit is refused", rule: 8, points: 3, polish: true },
    {
      given: () => indexOf(numbered(3)),
      unchanged: (index) => index.list({ limit: 100 }).items,
      RangeError: [
        ...[NaN, Infinity, -Infinity].map((sortKey) => call("upsert", { id: "r1", sortKey })),
        ...notIntegersIn(1, 100).map((limit) => call("list", { limit })),
      ],
      TypeError: [call("upsert", { id: "", sortKey: 1 })],
    },
    { given: () => new PagedIndex({ maxLimit: 2 }), RangeError: [call("list", { limit: 3 })] },
    {
      given: () => ({ PagedIndex }),
      RangeError: notIntegersIn(1, 1_000).map((maxLimit) => construct("PagedIndex", { maxLimit })),
    },
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change an index", rule: 9, points: 2, runs: 12, polish: true },
    mixed,
    paged,
  );
});
